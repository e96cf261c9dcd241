-- Stores the latest progress and log lines of attempts that still have their lease, and returns those attempts. A null
-- progress or log leaves the stored value unchanged. The values of a later attempt are never overwritten.
-- Locks: each job_run row for key share, so that a concurrent erasure of the job's data cannot miss the new progress;
-- skips a job that is being ended. Then the rows of job_progress, in the order of the job ids.
-- Indexes: job_run_pk, job_progress_pk.
insert into workhorse.job_progress as progress (job_id, fence, value, stored_at, log)
select given.job_id, given.fence, cast(given.value as jsonb),
  case when given.value is not null then workhorse.clock() end, cast(given.log as jsonb)
from unnest(
  cast(:job_ids as uuid[]), cast(:fences as bigint[]), cast(:progress as text[]), cast(:logs as text[])
) as given (job_id, fence, value, log)
cross join lateral (
  select
  \ir ../leased-run.part.sql
  for key share skip locked
) as run
order by given.job_id
on conflict (job_id) do update
set fence = excluded.fence,
    value = coalesce(excluded.value, progress.value),
    stored_at = coalesce(excluded.stored_at, progress.stored_at),
    log = coalesce(excluded.log, progress.log)
where progress.fence <= excluded.fence
returning job_id, fence
