-- Reads the stored requests of the given jobs, so that a repeated request with the same key can be compared with them
-- field by field. older is true if an earlier release of Workhorse stored the key. erased is true if the job's data was
-- blanked by an erasure of personal data, so that nothing is left to compare.
-- Locks: none.
-- Index: job_pk.
select
  id, queue, type, payload, priority, concurrency_key, run_at, tags, key_mode, key_window_ms,
  secret_tag is null as older, options -> 'erased' is not null as erased,
  -- Retrying a dead letter moves an expired deadline to passedDeadline. The original request had it as deadline.
  options || jsonb_strip_nulls(jsonb_build_object('deadline', options -> 'passedDeadline')) as options
from workhorse.job
where id = any (:ids)
