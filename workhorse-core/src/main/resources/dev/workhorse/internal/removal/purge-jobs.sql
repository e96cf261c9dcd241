-- Purges those of the given jobs that are not running: deletes them with their keys, checkpoints and history, and
-- leaves one history entry that says who purged each job and why. Returns how many jobs were deleted.
-- Queues background work, in the table follow_up, that wakes their parents and the jobs that waited for them to end,
-- and cancels their children.
-- If a purged job was waiting for an earlier job of its key, the key goes back to that earlier job.
-- Locks: the jobs, skipping locked ones; then their job_run rows. The caller has locked those earlier jobs.
-- Indexes: job_pk, job_run_pk, job_origin_heir_idx.
with moment as materialized (
  select workhorse.clock() as at
),
locked as materialized (
  select job.id, job.parent_id
  from unnest(cast(:ids as uuid[])) as waiting (job_id)
  cross join lateral (
    select job.id, job.parent_id from workhorse.job where job.id = waiting.job_id for update skip locked
  ) as job
),
purging as materialized (
  select *
  from locked
  where (
    select workhorse.pass_on_origins(array_agg(waiting.id))
    from locked as waiting
    where (select state <> 'running' from workhorse.job_run where job_id = waiting.id)
  ) is not null
),
\ir ../state/purge.part.sql,
before as (
  update workhorse.job_run
  set next_id = null
  from removed
  where job_run.job_id = removed.after_id
    and not exists (select from removed as also where also.job_id = removed.after_id)
  returning job_run.job_id, removed.job_id as behind_id
),
returning_key as (
  select before.job_id, gone.key_hash, gone.key_mode, gone.key_expires_at
  from before
  join gone on gone.id = before.behind_id
  where gone.key_hash is not null
),
key_returned as (
  \ir return-key.part.sql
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
failure as (
  delete from workhorse.job_failure
  where job_failure.job_id = any (array(select removed.job_id from removed))
),
origin as (
  delete from workhorse.job_origin
  where job_origin.heir_id = any (array(select removed.job_id from removed))
),
follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select purging.parent_id, 'wake'
  from removed
  join purging on purging.id = removed.job_id
  where purging.parent_id is not null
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
