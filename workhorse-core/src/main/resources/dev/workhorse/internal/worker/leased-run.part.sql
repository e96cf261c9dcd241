-- The from and where clauses that find the job_run row of an attempt, provided that the attempt still has its lease.
-- Expects given (job_id, fence). Include it after a select list.
-- It tests the column worker instead of state, so that the planner uses job_run_pk and not a partial index.
from workhorse.job_run
where job_run.job_id = given.job_id
  and job_run.fence = given.fence
  and job_run.worker is not null
