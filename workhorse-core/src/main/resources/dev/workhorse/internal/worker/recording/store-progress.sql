-- Stores the latest progress of attempts that still have their lease. It never overwrites that of a later attempt.
-- Locks: each run for key share, so that no erasure overlooks the progress; skips a run that is being ended. Then the
-- rows of job_progress, in the order of the job ids.
-- Indexes: job_run_pk, job_progress_pk.
insert into workhorse.job_progress as progress (job_id, fence, value, stored_at)
select given.job_id, given.fence, cast(given.value as jsonb), workhorse.clock()
from unnest(
  cast(:job_ids as uuid[]), cast(:fences as bigint[]), cast(:progress as text[])
) as given (job_id, fence, value)
cross join lateral (
  select
  \ir ../leased-run.part.sql
  for key share skip locked
) as run
order by given.job_id
on conflict (job_id) do update
set fence = excluded.fence,
    value = excluded.value,
    stored_at = excluded.stored_at
where progress.fence <= excluded.fence
