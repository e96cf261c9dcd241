-- Locks and returns the recurring jobs that are due, earliest first, so that the caller can create their next runs
-- (occurrences). Covers those created at run time and those that this node declares. With :only_asked, it takes only
-- those that an operator asked to run now. With :ahead_ms, it looks that far ahead, and takes only those that have no
-- unfinished job.
-- A due recurring job is left for a later call:
-- - if its queue is one of :skipped_queues;
-- - if it changed after the statement began, because its last job may be invisible to this snapshot;
-- - if its last job has an expired lease, until that lease is recovered;
-- - if no live node handles its type and it does not catch up on missed runs, until it is :late_ms late.
-- Unless overlap is allowed, running says whether an earlier occurrence still runs, or has a lingering handler (one
-- that still runs after its attempt ended). waiting_id is the last job if that has not started or waits for a retry.
-- The new occurrence replaces (supersedes) that job. previous is the planned time of the occurrence before the new one,
-- not counting a replaced one. failed_before counts the failed attempts of the runs that were replaced in a row, up to
-- that one. The new occurrence stores it, because a short retention removes those runs.
-- With a fixed delay, next_at only says when to check again, and the run is due at delayed_due_at. That run supersedes
-- the last job only if an operator asked for the run, or if the recurring job has changed its queue or type and no live
-- node can run the last job. earlier_one_runs says whether a lingering handler runs, or a retried or redriven
-- occurrence is past its retry delay.
-- Locks: the recurring jobs; then the job and job_run rows of the last jobs to supersede, so that no claim starts them;
-- and the job_run rows of retried or redriven occurrences. Skips locked ones. A last job that is locked counts as
-- running.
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
    and recurring_job.queue <> all (:skipped_queues)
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
      -- The subquery hides the value from the planner, which would otherwise plan each call anew.
      (select cast(:ahead_ms as bigint)) = 0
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
-- Stops once the payloads add up to :max_bytes. The size of a compressed payload is overestimated, to avoid reading it.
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
-- A retried or redriven earlier occurrence that is waiting out a retry delay is blocked again, so that the new
-- occurrence goes first.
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
  end as previous,
  (select nullif(attempt, 0) from workhorse.job_run where job_run.job_id = waiting.job_id) + coalesce((
    select cast(job.occurrence ->> 'failedBefore' as bigint)
    from workhorse.job
    where job.id = waiting.job_id and job.redrive_of is null
  ), 0) as failed_before
from due
cross join moment
cross join lateral (
  select exists (select from workhorse.live_lingering_handler as handler where handler.schedule = due.name) as lingering
) as handlers
left join waiting on waiting.job_id = due.last_job_id
