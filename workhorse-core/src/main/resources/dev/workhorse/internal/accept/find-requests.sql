-- Reads the stored requests of the given jobs, to compare them with a repeat field by field. older is true if an
-- earlier release stored the key. An erased job has nothing left to compare.
-- Locks: none.
-- Index: job_pk.
select
  id, queue, type, payload, priority, concurrency_key, run_at, tags, key_mode, key_window_ms,
  secret_tag is null as older, options -> 'erased' is not null as erased,
  -- A retry sets aside a deadline that has passed, but the request still had it.
  options || jsonb_strip_nulls(jsonb_build_object('deadline', options -> 'passedDeadline')) as options
from workhorse.job
where id = any (:ids)
