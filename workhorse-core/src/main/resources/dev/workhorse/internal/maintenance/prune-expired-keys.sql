-- Takes keys from jobs whose ttl or window is over, a bounded number at a time. A debounced job keeps its key while it
-- lives, so that a late request meets it. A dead letter keeps a key that passes on, so that a later request is known to
-- be newer.
-- Passes over locked rows. Indexes: job_key_expires_idx, job_outcome_pk.
with expired as materialized (
  select job.id
  from workhorse.job
  where job.key_hash is not null
    and job.key_expires_at <= (select workhorse.clock())
    and (
      job.key_mode in ('idempotency', 'throttle', 'throttle-slot')
      or exists (
        select
        from workhorse.job_outcome
        where job_outcome.job_id = job.id
          and job_outcome.state <> 'failed'
      )
    )
  order by job.key_expires_at
  limit :most
  for no key update of job skip locked
)
update workhorse.job
set key_hash = null
from expired
where job.id = expired.id
