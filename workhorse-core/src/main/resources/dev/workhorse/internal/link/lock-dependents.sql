-- Locks dead letters for a retry, in the order of their ids. Index: job_pk.
select job.id as job_id
from workhorse.job
where job.id = any (cast(:ids as uuid[]))
order by job.id
for no key update
