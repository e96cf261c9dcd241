-- Tries to lock the given jobs as lock-job.sql does. Returns those for which another transaction holds a lock.
-- Locks: each job, then its run. Never waits.
-- Indexes: job_pk, job_run_pk.
select given.id
from unnest(cast(:ids as uuid[])) as given (id)
where case
  when case
    when :deletes and (select worker is null from workhorse.job_run where job_id = given.id)
    then (select true from workhorse.job where id = given.id for update skip locked)
    else (select true from workhorse.job where id = given.id for no key update skip locked)
  end is null
    then (select true from workhorse.job where id = given.id)
  when (select true from workhorse.job_run where job_id = given.id for no key update skip locked) is null
    then (select true from workhorse.job_run where job_id = given.id)
end
