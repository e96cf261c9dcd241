-- Returns the leases that :worker has on the given jobs.
-- Locks: none.
-- Index: job_run_pk.
select given.job_id, run.fence
from unnest(cast(:job_ids as uuid[])) as given (job_id)
cross join lateral (
  select job_run.fence
  from workhorse.job_run
  where job_run.job_id = given.job_id
    and job_run.worker = :worker
  limit 1
) as run
