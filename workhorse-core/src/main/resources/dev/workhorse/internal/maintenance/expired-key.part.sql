-- Whether job has an expired key that maintenance frees. Idempotency and throttle keys are always freed. A debounce key
-- stays while its job is live, so that a late request finds the job. It also stays on a dead letter, so that a later
-- request is recorded as newer.
(
  case when job.key_hash is not null then job.key_expires_at <= (select workhorse.clock()) end
  and (
    job.key_mode in ('idempotency', 'throttle', 'throttle-slot')
    or (select job_outcome.state <> 'failed' from workhorse.job_outcome where job_outcome.job_id = job.id)
  )
)
