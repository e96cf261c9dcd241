-- Waits until one job can be changed. Only a job that is to be deleted needs the lock that its dependents' requests
-- block, and a running one is never deleted.
-- Locks: the job, then its run.
-- Indexes: job_pk, job_run_pk.
select job_id
from workhorse.job_run
where job_id = case
    when :deletes and (select worker is null from workhorse.job_run where job_id = :id)
    then (select id from workhorse.job where id = :id for update)
    else (select id from workhorse.job where id = :id for no key update)
  end
for no key update
