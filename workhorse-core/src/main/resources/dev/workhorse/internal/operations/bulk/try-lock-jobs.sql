-- Tries to lock the next jobs of a bulk action in order, as lock-job.sql does. Stops at the first for which another
-- transaction holds a lock, and returns it.
-- Locks: each job, then its run. Never waits.
-- Indexes: bulk_action_job_pk, job_pk, job_run_pk.
select given.id
from (
  select job_id as id from workhorse.bulk_action_job where action_id = :id order by turn, place, job_id limit :max_jobs
) as given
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
limit 1
