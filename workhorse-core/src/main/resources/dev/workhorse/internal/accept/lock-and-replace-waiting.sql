-- Waits for the job that holds a key, and then runs replace-waiting.sql, in one round trip. The second statement has a
-- snapshot of its own, which shows the job as it was locked.
-- Locks: the job, then its run, and waits up to :max_wait for each.
-- Indexes: job_key_hash_uq, job_run_pk.
select true as locked
from workhorse.job
where job.key_hash = :key_hash
  and job.key_mode = :key_mode
  and (cast(:max_wait as text) is null or set_config('lock_timeout', :max_wait, true) is not null)
for no key update;
\ir replace-waiting.part.sql
