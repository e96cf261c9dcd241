-- Waits until one job can be changed. Only a job that is to be deleted needs the lock that its dependents' requests
-- block, and a running one is never deleted.
-- Locks: the job, then its run.
-- Indexes: job_pk, job_run_pk.
with locked as materialized (
  select case
    when :deletes and (select worker is null from workhorse.job_run where job_id = :job_id)
    then (select id from workhorse.job where id = :job_id for update)
    else (select id from workhorse.job where id = :job_id for no key update)
  end as id
)
select locked.id, (select true from workhorse.job_run where job_id = locked.id for no key update) as live
from locked
