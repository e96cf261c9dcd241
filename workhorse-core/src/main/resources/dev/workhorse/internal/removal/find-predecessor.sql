-- Returns the started job that a job waits behind, or no row. A job gets one only when it is accepted.
-- Locks: none.
-- Index: job_run_pk.
select after_id
from workhorse.job_run
where job_id = :id
  and after_id <> job_id
