-- Lets retried or redriven runs (occurrences) of recurring jobs run, one at a time; hold-occurrences.sql has blocked
-- them. For each recurring job that has no other unfinished job, and no handler that still runs after its attempt
-- ended, it releases the oldest blocked occurrence and returns its queue.
-- A blocked occurrence whose type or payload differs from that of the recurring job's last job is not released. It ends
-- as superseded (replaced) by that job, so that old content never runs after newer content.
-- Locks: the job_run rows that it releases, and both rows of each job that it supersedes; skips locked ones.
-- Indexes: job_run_schedule_idx, job_run_pk, job_pk, recurring_job_pk.
with idle as materialized (
  select recovered.schedule, last_job.id as last_job_id
  from (
    select job_run.schedule
    from workhorse.job_run
    where job_run.schedule is not null
    group by job_run.schedule
    having bool_and(job_run.after_id is not null)
  ) as recovered
  cross join lateral (
    select coalesce(
      (select last_job_id from workhorse.recurring_job where name = recovered.schedule),
      (select last_job_id from workhorse.removed_recurring_job where name = recovered.schedule)
    ) as id
    offset 0
  ) as last_job
  where not exists (select from workhorse.live_lingering_handler as handler where handler.schedule = recovered.schedule)
    and (select job_run.after_id is null from workhorse.job_run where job_run.job_id = last_job.id) is not true
),
outdated as materialized (
  select held.job_id, idle.last_job_id as newer_id
  from idle
  cross join lateral (select type, payload from workhorse.job where id = idle.last_job_id limit 1) as last_job
  cross join lateral (select job_id from workhorse.job_run where schedule = idle.schedule offset 0) as held
  where (select (type, payload) <> (last_job.type, last_job.payload) from workhorse.job where id = held.job_id)
),
ending as materialized (
  select
    run.job_id, 'superseded' as state, workhorse.clock() as at, outdated.newer_id,
    'the next occurrence' as superseded_by
  from outdated
  cross join lateral (
    select id
    from workhorse.job
    where id = outdated.job_id
      and job.xmin = (select seen.xmin from workhorse.job as seen where seen.id = outdated.job_id)
    for no key update skip locked
  ) as job
  cross join lateral (select job_id from workhorse.job_run where job_id = job.id for update skip locked) as run
),
\ir ../state/end.part.sql,
taken_over as (
  update workhorse.job
  set newer_id = ending.newer_id
  from ending
  where job.id = ending.job_id
    and job.id = any (array(select job_id from ending))
),
releasing as materialized (
  select
    run.job_id, workhorse.clock() as at, (select job.concurrency_key from workhorse.job where job.id = run.job_id)
  from idle
  cross join lateral (
    select job_run.job_id
    from workhorse.job_run
    where job_run.schedule = idle.schedule
      and job_run.job_id not in (select outdated.job_id from outdated)
    order by
      (select cast(job.occurrence ->> 'planned' as timestamptz) from workhorse.job where job.id = job_run.job_id),
      job_run.job_id
    limit 1
  ) as oldest
  cross join lateral (
    select job_run.job_id from workhorse.job_run where job_run.job_id = oldest.job_id for no key update skip locked
  ) as run
)
\ir ../state/release.part.sql
from releasing
where job_run.job_id = releasing.job_id
  -- This repeats the join condition. Without it, a plan cached while job_run was empty would read the whole table.
  and job_run.job_id = any (array(select releasing.job_id from releasing))
returning job_run.queue
