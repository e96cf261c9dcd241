-- Releases the oldest held occurrence of each schedule that has no other live job and no lingering handler. Returns the
-- queue of each.
-- Locks: the runs that it releases; skips locked ones.
-- Indexes: job_run_schedule_idx, job_run_pk, job_pk, recurring_job_pk.
with idle as materialized (
  select recovered.schedule
  from (
    select job_run.schedule
    from workhorse.job_run
    where job_run.schedule is not null
    group by job_run.schedule
    having bool_and(job_run.after_id is not null)
  ) as recovered
  where not exists (select from workhorse.live_lingering_handler as handler where handler.schedule = recovered.schedule)
    and (
      select job_run.after_id is null
      from workhorse.job_run
      where job_run.job_id = coalesce(
        (select last_job_id from workhorse.recurring_job where name = recovered.schedule),
        (select last_job_id from workhorse.removed_recurring_job where name = recovered.schedule)
      )
    ) is not true
),
releasing as materialized (
  select
    run.job_id, workhorse.clock() as at, (select job.concurrency_key from workhorse.job where job.id = run.job_id)
  from idle
  cross join lateral (
    select job_run.job_id
    from workhorse.job_run
    where job_run.schedule = idle.schedule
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
  -- with the join alone, a plan made for an empty table reads all runs
  and job_run.job_id = any (array(select releasing.job_id from releasing))
returning job_run.queue
