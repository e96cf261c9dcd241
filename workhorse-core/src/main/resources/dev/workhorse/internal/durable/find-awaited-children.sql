-- Lists the children that a job has been suspended for, by the names of their steps.
-- Locks: none.
-- Index: job_wait_pk.
select name
from workhorse.job_wait
where job_id = :job_id
  and kind = 'child'
