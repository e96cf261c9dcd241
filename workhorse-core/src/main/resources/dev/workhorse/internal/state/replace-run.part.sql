-- Updates the job_run rows of jobs that are not running, when a newer enqueue request has the same dedupe or debounce
-- key. replace-job.part.sql then updates the job rows. A job keeps its position in the queue if its queue and
-- concurrency key do not change, and its due time either does not change or is in the past both before and after.
-- Expects a relation named replacing, with one row for each job, which the statement has locked, and these columns:
--   id, queue, type, priority, concurrency_key, run_at, delay_ms
--                                       the values of the new request
--   key_mode                            the kind of the request's key, such as dedupe or debounce
--   key_window_ms, max_delay_ms         the debounce window, and the longest delay after the job's creation
--   preserve                            whether a debounced job keeps its due time
--   job_id, created_at, key_expires_at  the values of the existing job
--   at                                  the current time, read after the job was locked
--   placed_at                           the enqueue time, which is the same for all requests of a batch
--   opens_at                            the start of the new debounce window, if the request resets the window
-- The including statement adds any further conditions, and the clause "returning".
update workhorse.job_run
set queue = replacing.queue,
    type = replacing.type,
    priority = replacing.priority,
    concurrency_key = replacing.concurrency_key,
    (state, run_at, placed_at, place_id, holds_key) = (
      select
        case
          when job_run.after_id is not null then 'waiting'
          when kept.due_at > replacing.at then 'scheduled'
          else 'ready'
        end,
        case when kept.time then least(job_run.run_at, kept.due_at) else kept.due_at end,
        case
          when kept.time and kept.key then greatest(job_run.placed_at, least(job_run.run_at, replacing.at))
          else replacing.placed_at
        end,
        case when kept.time and kept.key then job_run.place_id else replacing.id end,
        -- A job that moves to another queue or concurrency key no longer occupies its key in an ordered queue.
        job_run.holds_key and kept.key
      from (
        select
          due.at as due_at, due.at = job_run.run_at or greatest(job_run.run_at, due.at) <= replacing.at as time,
          job_run.queue = replacing.queue
            and job_run.concurrency_key is not distinct from replacing.concurrency_key as key
        from (
          select case
            when replacing.key_mode = 'dedupe' then coalesce(
              replacing.run_at, replacing.placed_at + coalesce(replacing.delay_ms, 0) * interval '1 millisecond'
            )
            when replacing.key_mode = 'debounce-slot' then replacing.key_expires_at
            when replacing.preserve or replacing.key_expires_at <= replacing.at then job_run.run_at
            else greatest(replacing.opens_at, least(
              replacing.opens_at + replacing.key_window_ms * interval '1 millisecond',
              replacing.created_at + replacing.max_delay_ms * interval '1 millisecond'
            ))
          end as at
          -- "offset 0" makes PostgreSQL compute each value once, instead of at each use.
          offset 0
        ) as due
        offset 0
      ) as kept
    )
from replacing
where job_run.job_id = replacing.job_id
