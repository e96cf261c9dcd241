-- Reads the result of a linked job, which a list of links did not include. It is null if it was erased.
-- Locks: none.
-- Index: job_outcome_pk.
select cast(result as text) as result
from workhorse.job_outcome
where job_id = :id
  and (result is not null or error_type = 'erased')
