-- Removes finished jobs of one state whose retention is over, that of the state or their handler's own, up to a bounded
-- number of either, with all that belongs to them. A job that a live key answers with stays, and so does a child whose
-- parent is live, the last one of a recurring job, and for 14 days one that was redriven, which answers a repeated
-- request; one of the conductor takes its key along. Locks jobs, and passes over those that others hold. Indexes:
-- job_outcome_finished_idx, job_outcome_kept_idx, job_pk, recurring_job_pk.
with moment as materialized (
  select workhorse.clock() as at
),
finished as materialized (
  select job.id
  from workhorse.job_outcome
  cross join lateral (
    select job.id
    from workhorse.job
    where job.id = job_outcome.job_id
      and (
        job.key_hash is null
        or job.key_scope is null
        or job.key_expires_at <= (select moment.at from moment)
      )
      and (job.parent_id is null or (select true from workhorse.job_run where job_run.job_id = job.parent_id) is null)
      -- A retry of a failed parent needs its children.
      and (
        job.parent_id is null
        or (select parent.state from workhorse.job_outcome as parent where parent.job_id = job.parent_id)
          is distinct from 'failed'
      )
      and (job.redrive_request is null or job.created_at < (select moment.at from moment) - interval '14 days')
      and (
        job.occurrence is null
        or not exists (
          select
          from workhorse.recurring_job
          where recurring_job.name = job.occurrence ->> 'name'
            and recurring_job.last_job_id = job.id
        )
      )
    for update skip locked
  ) as job
  where job_outcome.state = :state
    and job_outcome.keep_until is null
    and job_outcome.finished_at < (select moment.at from moment) - make_interval(secs => :retention_ms / 1000.0)
  order by job_outcome.finished_at
  limit :most
),
kept as materialized (
  select job.id
  from workhorse.job_outcome
  cross join lateral (
    select job.id
    from workhorse.job
    where job.id = job_outcome.job_id
      and (
        job.key_hash is null
        or job.key_scope is null
        or job.key_expires_at <= (select moment.at from moment)
      )
      and (job.parent_id is null or (select true from workhorse.job_run where job_run.job_id = job.parent_id) is null)
      -- A retry of a failed parent needs its children.
      and (
        job.parent_id is null
        or (select parent.state from workhorse.job_outcome as parent where parent.job_id = job.parent_id)
          is distinct from 'failed'
      )
      and (job.redrive_request is null or job.created_at < (select moment.at from moment) - interval '14 days')
      and (
        job.occurrence is null
        or not exists (
          select
          from workhorse.recurring_job
          where recurring_job.name = job.occurrence ->> 'name'
            and recurring_job.last_job_id = job.id
        )
      )
    for update skip locked
  ) as job
  where job_outcome.state = :state
    and job_outcome.keep_until <= (select moment.at from moment)
  order by job_outcome.keep_until
  limit :most
),
old as materialized (
  select id from finished
  union all
  select id from kept
),
-- Children that outlive a replaced or cancelled parent must still know that they are not to be recovered.
orphan as (
  update workhorse.job
  set newer_id = workhorse.successor(job.parent_id),
      abandoned = workhorse.is_abandoned(job.id)
  where job.id = any (array(
    select child.id
    from old
    cross join lateral (
      select child.id
      from workhorse.job as child
      where child.parent_id = old.id
        and child.id not in (select removed.id from old as removed)
        and (workhorse.successor(child.parent_id) is not null or workhorse.is_abandoned(child.id))
      for no key update skip locked
    ) as child
    where cast(:state as text) <> 'succeeded'
  ))
),
checkpoint as (
  delete from workhorse.checkpoint
  using old
  where checkpoint.job_id = old.id
),
wait as (
  delete from workhorse.job_wait
  using old
  where job_wait.job_id = old.id
),
signal as (
  delete from workhorse.event
  where event.job_id = any (array(select old.id from old))
),
progress as (
  delete from workhorse.job_progress
  using old
  where job_progress.job_id = old.id
),
event as (
  delete from workhorse.job_event
  using old
  where job_event.job_id = old.id
),
outcome as (
  delete from workhorse.job_outcome
  using old
  where job_outcome.job_id = old.id
)
delete from workhorse.job
using old
where job.id = old.id
