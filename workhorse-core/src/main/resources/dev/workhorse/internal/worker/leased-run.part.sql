-- Finds the run of an attempt that still has its lease. Expects given (job_id, fence), and follows a select list.
-- It tests worker instead of state, so that the planner uses job_run_pk and no partial index.
from workhorse.job_run
where job_run.job_id = given.job_id
  and job_run.fence = given.fence
  and job_run.worker is not null
