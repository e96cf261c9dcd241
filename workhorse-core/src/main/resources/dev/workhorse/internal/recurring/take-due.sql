-- Locks and returns recurring jobs that are due, longest due first: those created at run time and those that this node
-- declares. With :only_asked, takes only those that an operator asked to run now. With :ahead_ms, takes only those that
-- have no live job.
-- Leaves a recurring job that changed after the statement began to the next round, because its last job may be
-- invisible here.
-- Leaves a recurring job whose last job has an expired lease until that is recovered. While no live node handles its
-- type, one that does not catch up stays due until it is late.
-- Unless occurrences may overlap, running tells whether an earlier one runs or its handler lingers. waiting_id names a
-- last job that has not begun or waits for a retry, which the new job will supersede and whose previous time it takes.
-- With a fixed delay, next_at only says when to look. Its run is due at delayed_due_at, and supersedes no job unless an
-- operator asked for it, or the schedule has left that job behind in a queue or type that no live node serves.
-- earlier_one_runs tells whether a handler lingers, or a recovered occurrence is past its backoff.
-- Locks: the recurring jobs, then such last jobs and their runs, so that no claim begins them, and runs of recovered
-- occurrences. Skips locked ones; a last job that is locked counts as running.
-- Indexes: recurring_job_next_idx, recurring_job_pk, job_run_pk, job_run_schedule_idx, job_pk, job_outcome_pk.
with moment as materialized (
  select workhorse.clock() + cast(:ahead_ms as bigint) * interval '1 millisecond' as at
),
locked as materialized (
  select recurring_job.*, nodes.unattended
  from workhorse.recurring_job
  cross join lateral (
    select (
      select bool_or(recurring_job.queue = any (worker.queues) and recurring_job.type = any (worker.types))
      from workhorse.worker
      where worker.alive_until > (select moment.at from moment)
    ) is false and recurring_job.run_now is null as unattended
  ) as nodes
  where recurring_job.next_at <= (select moment.at from moment)
    and recurring_job.xmin = (
      select seen.xmin from workhorse.recurring_job as seen where seen.name = recurring_job.name
    )
    and (recurring_job.declared_by is null or recurring_job.name = any (:declared))
    and recurring_job.zone <> all (:unknown_zones)
    and (recurring_job.run_now is not null or not :only_asked)
    and (
      recurring_job.catch_up
      or not nodes.unattended
      or recurring_job.next_at < (select moment.at from moment) - make_interval(secs => :late_ms / 1000.0)
    )
    and (
      select job_run.lease_until < (select moment.at from moment)
      from workhorse.job_run
      where job_run.job_id = recurring_job.last_job_id
    ) is not true
    and (
      cast(:ahead_ms as bigint) = 0
      or coalesce(
        (select false from workhorse.job_run where job_run.job_id = recurring_job.last_job_id),
        (select false from workhorse.job_run where job_run.schedule = recurring_job.name limit 1),
        true
      )
    )
  order by recurring_job.next_at
  limit :max_rows
  for update of recurring_job skip locked
),
-- Stops once the payloads fill the given bytes. Compressed ones are estimated from above, without reading them.
due as materialized (
  select schedule.*, delayed.ended_at, delayed.due_at as delayed_due_at
  from (
    select locked.*, sum(
      cast(pg_column_size(locked.payload) as bigint)
        * case when pg_column_compression(locked.payload) is null then 1 else 256 end
    ) over (order by locked.next_at rows between unbounded preceding and 1 preceding) as earlier_bytes
    from locked
  ) as schedule
  cross join moment
  left join lateral (
    \ir delayed-run.part.sql
  ) as delayed on true
  where coalesce(schedule.earlier_bytes, 0) < :max_bytes
),
waiting as materialized (
  select run.job_id
  from due
  cross join lateral (
    select job_run.job_id
    from workhorse.job_run
    where job_run.job_id = due.last_job_id
      and job_run.state in ('scheduled', 'ready')
      and not job_run.suspended
      and (select true from workhorse.job where job.id = due.last_job_id for no key update skip locked)
    for update skip locked
  ) as run
  where not due.overlap
    and (
      not due.fixed_delay
      or due.run_now is not null
      or (
        select (job_run.queue, job_run.type) <> (due.queue, due.type) and not exists (
          select
          from workhorse.worker
          where worker.alive_until > (select moment.at from moment)
            and job_run.queue = any (worker.queues)
            and job_run.type = any (worker.types)
        )
        from workhorse.job_run
        where job_run.job_id = due.last_job_id
      )
    )
),
-- An earlier occurrence that was recovered and is in its backoff gives way too: it is held again.
held as (
  \ir ../state/block.part.sql,
      holds_key = false
  where job_run.job_id = any (array(
    select run.job_id
    from due
    cross join lateral (
      select job_run.job_id
      from workhorse.job_run
      where job_run.schedule = due.name
        and job_run.job_id is distinct from due.last_job_id
        and job_run.state = 'scheduled'
      for no key update skip locked
    ) as run
    where not due.fixed_delay or due.run_now is not null or due.delayed_due_at <= (select moment.at from moment)
  ))
  returning job_run.job_id
)
select
  due.name, due.type, due.queue, due.payload, due.priority, due.concurrency_key, due.next_at as run_at, due.tags,
  due.options, due.cron, due.every_s, due.zone, due.overlap, due.catch_up, due.run_now, moment.at,
  due.fixed_delay, due.runs_from, due.runs_until, due.last_at, due.ended_at, due.delayed_due_at,
  waiting.job_id as waiting_id, due.unattended,
  due.fixed_delay and (
    handlers.lingering
    or (
      select true
      from workhorse.job_run
      where job_run.schedule = due.name and job_run.after_id is null and job_run.state <> 'scheduled'
      limit 1
    ) is true
  ) as earlier_one_runs,
  not due.overlap and (
    (
      waiting.job_id is null
      and (select job_run.after_id is null from workhorse.job_run where job_run.job_id = due.last_job_id) is true
    )
    or (
      select true
      from workhorse.job_run
      where job_run.schedule = due.name
        and job_run.after_id is null
        and job_run.job_id is distinct from due.last_job_id
        and job_run.job_id not in (select held.job_id from held)
      limit 1
    ) is true
    or handlers.lingering
  ) as running,
  case
    when waiting.job_id is null then due.last_at
    else (
      select cast(job.occurrence ->> 'previous' as timestamptz)
      from workhorse.job
      where job.id = waiting.job_id
    )
  end as previous
from due
cross join moment
cross join lateral (
  select exists (select from workhorse.live_lingering_handler as handler where handler.schedule = due.name) as lingering
) as handlers
left join waiting on waiting.job_id = due.last_job_id
