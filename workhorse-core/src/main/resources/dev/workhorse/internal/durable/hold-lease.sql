-- Finds the run of an attempt if it still has its live fence. Locks the run until the transaction ends, so that the
-- fence cannot rise in between. Waits for whoever has locked it, and looks at the fence once more afterwards.
-- Index: job_run_pk.
select job_run.job_id, job_run.fence
from workhorse.job_run
where job_run.job_id = :job_id
  and job_run.fence = :fence
  and job_run.worker is not null
for update
