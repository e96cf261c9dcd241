-- Finds the run of an attempt that still has its lease. Expects given (job_id, fence), and follows a select list.
-- The test of worker, unlike one of state, leaves job_run_pk as the only index to choose.
from workhorse.job_run
where job_run.job_id = given.job_id
  and job_run.fence = given.fence
  and job_run.worker is not null
