-- Updates existing jobs with the payload and options of a newer enqueue request that has the same key. Runs after
-- replace-run.part.sql, which updates the same jobs in the table job_run. If a job has used up its attempts, its
-- attempt limit is raised, so that the new payload runs at least once.
-- Expects a relation named replaced, with one row for each job and these columns:
--   queue, type, payload, priority, concurrency_key, run_at, tags, options, trace_context
--                       the new values, from the request
--   follow_up           whether the job must never run at the same time as another job with its key
--   key_fingerprint     the hash of the request's content
--   key_window_ms       the length of the request's debounce window
--   row_id              the ctid of the job row, which is locked and has not changed since the statement began
--   due_at              when the job is now due (job_run.run_at)
--   placed_at, place_id the time and the tie-breaking id that order the job within its concurrency key, from job_run
--   at                  the current time
--   attempt             how many attempts the job has used
--   suspended           whether the handler has paused its last attempt to wait, so that the next claim continues it
--   keeps_position      whether a retry still returns the job to its original position in the queue
-- The including statement adds the clause "returning".
update workhorse.job
set queue = replaced.queue,
    type = replaced.type,
    payload = cast(replaced.payload as jsonb),
    priority = replaced.priority,
    concurrency_key = replaced.concurrency_key,
    run_at = replaced.run_at,
    tags = cast(replaced.tags as text[]),
    options = case
      when replaced.attempt = 0 then cast(replaced.options as jsonb)
      else cast(replaced.options as jsonb) || jsonb_strip_nulls(jsonb_build_object(
        'maxAttempts', case
          when cast(cast(replaced.options as jsonb) ->> 'maxAttempts' as integer) <= replaced.attempt
          then cast(replaced.attempt + 1 as text)
        end,
        -- The handler's own attempt limit is unknown here, so store a minimum that overrides it.
        'minAttempts', cast(replaced.attempt + case when replaced.suspended then 0 else 1 end as text)
      ))
    end,
    trace_context = cast(replaced.trace_context as jsonb),
    due_at = case
      when replaced.keeps_position then workhorse.first_due_at(job)
      else greatest(replaced.due_at, replaced.placed_at)
    end,
    place_id = case when replaced.keeps_position then job.place_id else replaced.place_id end,
    key_exclusive = replaced.follow_up,
    key_fingerprint = replaced.key_fingerprint,
    key_window_ms = replaced.key_window_ms,
    key_expires_at = case when job.key_mode = 'debounce' then replaced.due_at else job.key_expires_at end,
    replacements = job.replacements + 1,
    replaced_at = replaced.at
from replaced
where job.ctid = replaced.row_id
