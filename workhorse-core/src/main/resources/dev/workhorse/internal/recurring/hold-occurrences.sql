-- Keeps retried or redriven runs (occurrences) of a recurring job from overlapping with its other runs. Blocks those of
-- the given jobs whose recurring job forbids overlap, until release-occurrences.sql finds that no other occurrence is
-- unfinished.
-- Later occurrences with the same concurrency key that were never claimed are blocked too, so that all of them run in
-- the order of that key.
-- Locks: the job_run rows that this transaction has just inserted, and those of the later occurrences; skips locked
-- ones.
-- Indexes: job_pk, job_run_pk, job_run_schedule_idx, recurring_job_pk, removed_recurring_job_pk.
with recovered as materialized (
  select job.of_schedule, run.*
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (
    select job.occurrence ->> 'name' as of_schedule
    from workhorse.job
    where job.id = given.id
      and job.occurrence is not null
      and (select overlap from workhorse.recurring_job where name = job.occurrence ->> 'name') is not true
    limit 1
  ) as job
  cross join lateral (
    select ctid as row_id, queue, concurrency_key, greatest(run_at, placed_at) as placed_at
    from workhorse.job_run
    where job_run.job_id = given.id
    limit 1
  ) as run
),
later as materialized (
  select locked.row_id, earliest.of_schedule
  from (
    select of_schedule, queue, concurrency_key, min(placed_at) as placed_at
    from recovered
    where concurrency_key is not null
    group by of_schedule, queue, concurrency_key
  ) as earliest
  cross join lateral (
    \ir runs-of-schedule.part.sql
  ) as run
  cross join lateral (
    select job_run.ctid as row_id
    from workhorse.job_run
    where job_run.job_id = run.job_id
      and (run.queue, run.concurrency_key) = (earliest.queue, earliest.concurrency_key)
      and greatest(run.run_at, run.placed_at) > earliest.placed_at
      and job_run.fence = coalesce((select retry_fence from workhorse.job where id = run.job_id), 0)
    for no key update skip locked
  ) as locked
),
holding as materialized (
  select row_id, of_schedule from recovered
  union
  select row_id, of_schedule from later
)
\ir ../state/block.part.sql,
    schedule = holding.of_schedule
from holding
where job_run.ctid = holding.row_id
