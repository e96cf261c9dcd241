-- Tries to lock the given jobs, and with :with_ancestors their ancestors too. Returns the jobs for which another
-- transaction holds one of these locks.
-- Locks: each job, then its run. Never waits.
-- Indexes: job_pk, job_run_pk.
select given.id
from unnest(cast(:ids as uuid[])) as given (id)
cross join lateral (
  select given.id
  union
  select line.id from workhorse.lineage(given.id) as line where :with_ancestors
  offset 0
) as needed
where case
  when (select true from workhorse.job where id = needed.id for update skip locked) is null
    then (select true from workhorse.job where id = needed.id)
  when (select true from workhorse.job_run where job_id = needed.id for no key update skip locked) is null
    then (select true from workhorse.job_run where job_id = needed.id)
end
