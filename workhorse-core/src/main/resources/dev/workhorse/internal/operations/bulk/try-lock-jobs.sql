-- Locks jobs, then their runs, without waiting; for a recovery, their ancestors too. Returns the jobs for which others
-- hold a lock. Indexes: job_pk, job_run_pk.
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
