-- Lists the next page of jobs that still own a key although its time to live or its window has expired, so that
-- maintenance can free the keys. Keys that are reserved only until their job ends (mode while-unfinished, with the
-- placeholder expiry 1970-01-01) need no maintenance: they are deleted with their job.
-- Locks: none.
-- Index: job_key_expiry_idx.
select job.key_expires_at as at, job.id
from workhorse.job
where job.key_hash is not null
  and job.key_expires_at <= (select workhorse.clock())
  and job.key_expires_at > timestamptz 'epoch'
  and job.key_expires_at >= cast(:after_at as timestamptz)
  and (job.key_expires_at > cast(:after_at as timestamptz) or job.id > :after_id)
order by job.key_expires_at, job.id
limit :max_rows
