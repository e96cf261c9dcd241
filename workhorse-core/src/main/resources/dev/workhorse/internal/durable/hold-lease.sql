-- Returns the run of an attempt, or no row if the attempt has lost its lease.
-- Locks: the run, for update, so the attempt keeps its lease until the transaction ends. After a wait for the lock, it
-- checks the fence again.
-- Index: job_run_pk.
select job_run.job_id, job_run.fence
from workhorse.job_run
where job_run.job_id = :job_id
  and job_run.fence = :fence
  and job_run.worker is not null
for update
