-- Stores the log lines of attempts that still have their lease, and returns those. It never overwrites the lines of a
-- later attempt, and leaves the progress as it is.
-- Locks: as store-progress.sql.
-- Indexes: job_run_pk, job_progress_pk.
insert into workhorse.job_progress as progress (job_id, fence, log)
select given.job_id, given.fence, cast(given.log as jsonb)
from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[]), cast(:logs as text[])) as given (job_id, fence, log)
cross join lateral (
  select
  \ir ../leased-run.part.sql
  for key share skip locked
) as run
order by given.job_id
on conflict (job_id) do update
set fence = excluded.fence,
    log = excluded.log
where progress.fence <= excluded.fence
returning job_id, fence
