-- Waits until no other transaction has a job locked, and locks the job.
-- Locks: the job. The caller has no other job locked, so the wait cannot deadlock.
-- Index: job_pk.
select job.id
from workhorse.job
where job.id = :id
for no key update
