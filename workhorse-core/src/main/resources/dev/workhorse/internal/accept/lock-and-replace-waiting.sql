-- Replaces the content of a waiting job with a newer request of the same key, and waits for the job if it is locked.
-- Locks the job that owns the key and then runs replace-waiting.sql, in one round trip. The second statement takes a
-- new snapshot, so it sees the latest version of the locked job.
-- Locks: the job, then its job_run row, and waits up to :max_wait for each.
-- Indexes: job_key_hash_uq, job_run_pk.
select true as locked
from workhorse.job
where job.key_hash = :key_hash
  and job.key_mode = :key_mode
  and (cast(:max_wait as text) is null or set_config('lock_timeout', :max_wait, true) is not null)
for no key update;
\ir replace-waiting.part.sql
