-- Locks the dependents that are retried together with their prerequisite, and returns those that exist.
-- Locks: the jobs, in the order of their ids. Waits for each.
-- Index: job_pk.
select job.id as job_id
from workhorse.job
where job.id = any (cast(:ids as uuid[]))
order by job.id
for no key update
