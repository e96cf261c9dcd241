-- Lists the next jobs after a cursor that still hold a key whose ttl or window is over.
-- Locks: none.
-- Index: job_key_expiry_idx.
select job.key_expires_at as at, job.id
from workhorse.job
where job.key_hash is not null
  and job.key_expires_at <= (select workhorse.clock())
  and job.key_expires_at >= cast(:after_at as timestamptz)
  and (job.key_expires_at > cast(:after_at as timestamptz) or job.id > :after_id)
order by job.key_expires_at, job.id
limit :max_rows
