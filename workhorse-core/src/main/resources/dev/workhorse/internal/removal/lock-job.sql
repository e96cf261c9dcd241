-- Waits for and locks one job that is to be changed or, with :deletes, deleted. A job to be deleted is locked "for
-- update", which conflicts with the key share lock of requests that name the job as a prerequisite. Any other job gets
-- the weaker "for no key update", and so does a running job, which is never deleted.
-- Locks: the job, then its job_run row.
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
