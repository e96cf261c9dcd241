-- Returns the started job that a job waits behind, or no row. A job gets one only when it is accepted.
-- Locks: none.
-- Index: job_run_pk. With "<>", the planner could read all of job_run_after_uq.
select after_id
from workhorse.job_run
where job_id = :id
  and nullif(after_id, job_id) is not null
