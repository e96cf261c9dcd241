-- Waits until another transaction has released a job.
-- Locks: the job. The caller holds no other.
-- Index: job_pk.
select job.id
from workhorse.job
where job.id = :id
for no key update
