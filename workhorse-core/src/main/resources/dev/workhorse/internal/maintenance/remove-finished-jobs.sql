-- Deletes those of the given finished jobs whose retention is over, with their outcomes, steps, signals, progress and
-- history. Deleting a job frees its key. Returns how many jobs were deleted, and how many of them had an expired key.
-- It keeps:
-- - a job whose idempotency, debounce or throttle key has not expired;
-- - a child whose parent is unfinished or has failed;
-- - a job that reruns a dead letter (a redrive), for 14 days, so that a repeat of that request finds it;
-- - the last job of a recurring job;
-- - a job that a dependent or a callback still needs;
-- - a dead letter, or a superseded or cancelled job, whose failure handler has not finished (see failure_state);
-- - a job that has taken over the work of an earlier job, while that earlier job is locked. The function
--   bridge_successors must update the earlier job first.
-- Locks: the jobs, then those that they took over from and the children that outlive them; skips locked ones.
-- Indexes: job_outcome_pk, job_pk, job_run_pk, job_child_uq, recurring_job_pk, event_job_idx, job_origin_heir_idx,
-- and the primary keys of the other tables.
with moment as materialized (
  select workhorse.clock() as at
),
retention as materialized (
  select * from workhorse.retentions(true)
),
expired as materialized (
  select given.id, outcome.state
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (select * from workhorse.job_outcome where job_outcome.job_id = given.id limit 1) as outcome
  cross join moment
  cross join retention
  where
    \ir retention-is-over.part.sql
),
locked as materialized (
  select job.id, job.retry_fence, job.frees_key, expired.state
  from expired
  cross join lateral (
    select
      job.id, job.retry_fence,
      \ir expired-key.part.sql
      as frees_key
    from workhorse.job
    where job.id = expired.id
      and (
        expired.state = 'succeeded'
        or (select true from workhorse.job_failure where job_failure.job_id = job.id) is null
        or workhorse.failure_state(job.id) is distinct from 'failure-job-open'
      )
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
),
old as materialized (
  select *
  from locked
  where locked.id in (
    select unnest(workhorse.pass_on_origins(workhorse.bridge_successors(array(
      select id from locked except select workhorse.needed_by_waiters(array(select id from locked))
    ))))
  )
),
-- If a child outlives its replaced or cancelled parent, record that in the child, so that it is still not retried or
-- redriven.
orphan as (
  update workhorse.job
  set newer_id = workhorse.successor(job.parent_id),
      abandoned = workhorse.is_abandoned(job.id)
  where job.ctid = any (array(
    select child.ctid
    from old
    cross join lateral (
      select child.ctid
      from workhorse.job as child
      where child.parent_id = old.id
        and child.id not in (select removed.id from old as removed)
        and (workhorse.successor(child.parent_id) is not null or workhorse.is_abandoned(child.id))
      for no key update skip locked
    ) as child
    where old.state <> 'succeeded'
  ))
),
checkpoint as (
  delete from workhorse.checkpoint
  where checkpoint.job_id = any (array(select old.id from old))
),
wait as (
  delete from workhorse.job_wait
  where job_wait.job_id = any (array(select old.id from old))
),
signal as (
  delete from workhorse.event
  where event.job_id = any (array(select old.id from old))
),
progress as (
  delete from workhorse.job_progress
  where job_progress.job_id = any (array(select old.id from old))
),
failure as (
  delete from workhorse.job_failure
  where job_failure.job_id = any (array(
    select old.id from old where old.state <> 'succeeded' or old.retry_fence > 0
  ))
),
event as (
  delete from workhorse.job_event
  where job_event.job_id = any (array(select old.id from old))
),
origin as (
  delete from workhorse.job_origin
  where job_origin.heir_id = any (array(select old.id from old))
),
outcome as (
  delete from workhorse.job_outcome
  where job_outcome.job_id = any (array(select old.id from old))
),
removed as (
  delete from workhorse.job
  where job.id = any (array(select old.id from old))
)
select count(*) as jobs, count(*) filter (where old.frees_key) as keys
from old
