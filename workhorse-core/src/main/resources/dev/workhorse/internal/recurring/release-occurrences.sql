-- Releases the oldest held occurrence of each schedule that has no other live job and no lingering handler. Locks its
-- run and skips a locked one. Indexes: job_run_schedule_idx, job_run_pk, job_pk, recurring_job_pk.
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
chosen as materialized (
  select run.job_id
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
update workhorse.job_run
set state = case when job_run.run_at > workhorse.clock() then 'scheduled' else 'ready' end,
    after_id = null,
    concurrency_key = (select job.concurrency_key from workhorse.job where job.id = job_run.job_id)
where job_run.job_id = any (array(select chosen.job_id from chosen))
returning job_run.queue
