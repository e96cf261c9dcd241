-- Removes waiting and suspended jobs of a queue with the keys they hold, their steps and their history, a bounded
-- number at a time, and notes who did so and why. Their parents, their children and the jobs behind them are left to a
-- follow-up. One that waits behind a started job gives the key back to that. Locks jobs, then their runs, and passes
-- over those that others hold. Given a job, it removes only that one. Indexes: job_run_ready_idx, job_pk.
with moment as materialized (
  select workhorse.clock() as at
),
chosen as materialized (
  select job.id, job.parent_id
  from (
    select job_run.job_id
    from workhorse.job_run
    where cast(:id as uuid) is null
      and job_run.queue = :queue
      and job_run.state in ('scheduled', 'ready', 'waiting')
    union all
    select cast(:id as uuid)
  ) as waiting
  cross join lateral (
    select job.id, job.parent_id from workhorse.job where job.id = waiting.job_id for update skip locked
  ) as job
  limit :most
),
removed as (
  delete from workhorse.job_run
  using chosen
  where job_run.job_id = chosen.id
    and job_run.state in ('scheduled', 'ready', 'waiting')
  returning job_run.job_id, job_run.after_id, job_run.next_id
),
before as (
  update workhorse.job_run
  set next_id = null
  from removed
  where job_run.job_id = removed.after_id
    and not exists (select from chosen where chosen.id = removed.after_id)
  returning job_run.job_id, removed.job_id as behind_id
),
gone as (
  delete from workhorse.job
  using removed
  where job.id = removed.job_id
  returning job.id, job.key_hash, job.key_mode, job.key_expires_at
),
given_back as (
  update workhorse.job
  set key_hash = gone.key_hash,
      -- a key that was released stays released
      key_mode = gone.key_mode,
      key_expires_at = case when gone.key_mode = job.key_mode then job.key_expires_at else gone.key_expires_at end,
      newer_id = null
  from before
  join gone on gone.id = before.behind_id
  where job.id = before.job_id
    and gone.key_hash is not null
),
checkpoint as (
  delete from workhorse.checkpoint
  using removed
  where checkpoint.job_id = removed.job_id
),
wait as (
  delete from workhorse.job_wait
  using removed
  where job_wait.job_id = removed.job_id
),
signal as (
  delete from workhorse.event
  where event.job_id = any (array(select removed.job_id from removed))
),
progress as (
  delete from workhorse.job_progress
  using removed
  where job_progress.job_id = removed.job_id
),
follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select chosen.parent_id, 'wake'
  from removed
  join chosen on chosen.id = removed.job_id
  where chosen.parent_id is not null
  union all
  select removed.next_id, 'wake'
  from removed
  where removed.next_id is not null
  union all
  select removed.job_id, 'cancel-children'
  from removed
  where exists (
    select
    from workhorse.job as child
    where child.parent_id = removed.job_id
      and child.cancel_with_parent
  )
),
old_event as (
  delete from workhorse.job_event
  using removed
  where job_event.job_id = removed.job_id
),
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select removed.job_id, moment.at, 'purged', cast(:details as jsonb)
  from removed
  cross join moment
)
select count(*) from removed
