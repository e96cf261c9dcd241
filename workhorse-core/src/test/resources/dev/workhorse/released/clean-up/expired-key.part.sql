-- A condition on a row of job: its key has expired, and maintenance may free the key. Expired idempotency and throttle
-- keys are always freed. An expired debounce key is kept while its job is live, so that a late request finds the job.
-- It is also kept on a dead letter, so that a later request with the key can record its new job as the dead letter's
-- replacement.
(
  case when job.key_hash is not null then job.key_expires_at <= (select workhorse.clock()) end
  and (
    job.key_mode in ('idempotency', 'throttle', 'throttle-slot')
    or (select job_outcome.state <> 'failed' from workhorse.job_outcome where job_outcome.job_id = job.id)
  )
)
