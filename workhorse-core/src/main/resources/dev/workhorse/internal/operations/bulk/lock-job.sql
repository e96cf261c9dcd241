-- Waits until one job can be changed.
-- Locks: the job, then its run.
-- Indexes: job_pk, job_run_pk.
select job_id
from workhorse.job_run
where job_id = (select id from workhorse.job where id = :id for update)
for no key update
