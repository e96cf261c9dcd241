-- Reads the result of a prerequisite or dependent job, for callers whose list of such jobs did not include it. Returns
-- a null result if the job's data was erased, and no row if the job has no result.
-- Locks: none.
-- Index: job_outcome_pk.
select cast(result as text) as result
from workhorse.job_outcome
where job_id = :id
  and (result is not null or error_type = 'erased')
