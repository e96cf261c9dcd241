-- Overwrites job rows with a newer request of the same key, after replace-run.part.sql has updated their job_run rows.
-- The new payload runs at least once, however many attempts the job has used.
-- Expects replaced, with one row for each job:
--   of the request  queue, type, payload, priority, concurrency_key, run_at, tags, options, trace_context, follow_up,
--                   key_fingerprint, key_window_ms
--   row_id          the ctid of the job, which is locked and has not changed since the statement began
--   of job_run      due_at (its run_at), placed_at, place_id
--   at              the current time
--   attempt         how many attempts the job has used
--   suspended       whether the last of those attempts is suspended, so that the next claim continues it
--   keeps_position  whether a retry still returns the job to its original position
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
