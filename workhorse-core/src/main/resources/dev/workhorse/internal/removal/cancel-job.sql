-- Cancels a job that is waiting to run, or suspended, and frees its key if it never started, unless it is a dedupe key;
-- asks the handler of a running one to give up, unless somebody did so before. A repeat keeps the first reason, but may
-- ask for the interrupt that the first request went without. A parent that waits for it, and a job behind it, are left
-- to a follow-up. One that waits behind a started job gives the key back to that, as if it had never been asked for.
-- Locks the job, then its run, then those of the job before it; what becomes of the job at the same instant is decided
-- by its run under that lock. Indexes: job_pk, job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
locked as materialized (
  select job.id, job.parent_id, job.key_hash, job.key_mode, job.key_expires_at
  from workhorse.job
  where job.id = :id
  for no key update
),
run as materialized (
  select job_run.job_id, job_run.state
  from locked
  join workhorse.job_run on job_run.job_id = locked.id
  for no key update of job_run
),
removed as (
  delete from workhorse.job_run
  using run
  where job_run.job_id = run.job_id
    and run.state <> 'running'
  returning
    job_run.job_id, job_run.type, job_run.attempt, job_run.after_id, job_run.next_id,
    job_run.fence = 0 or (job_run.ahead and job_run.attempt = 0) as unstarted
),
before as (
  update workhorse.job_run
  set next_id = null
  from removed
  where job_run.job_id = removed.after_id
  returning job_run.job_id
),
outcome as (
  insert into workhorse.job_outcome (job_id, state, attempt, error, finished_at, keep_until)
  select
    removed.job_id, 'cancelled', removed.attempt, cast(:details as jsonb), moment.at,
    workhorse.cancelled_until(removed.type, moment.at)
  from removed
  cross join moment
),
asked as (
  update workhorse.job_run
  set cancel_request = coalesce(job_run.cancel_request || '{"interrupt": true}', cast(:details as jsonb))
  from run
  where job_run.job_id = run.job_id
    and run.state = 'running'
    and (
      job_run.cancel_request is null
      or (job_run.cancel_request ->> 'interrupt' = 'false' and cast(:details as jsonb) ->> 'interrupt' = 'true')
    )
  returning job_run.job_id, job_run.attempt
),
freed as (
  update workhorse.job
  set key_hash = null
  from removed
  where job.id = removed.job_id
    -- "is not null" would allow a scan of all keys
    and num_nulls(job.key_hash) = 0
    -- a group keeps its key, or a repeat would run its members again
    and job.options ->> 'members' is null
    and ((removed.unstarted and job.key_mode <> 'dedupe') or exists (select from before))
  returning job.id
),
given_back as (
  update workhorse.job
  set key_hash = locked.key_hash,
      -- a key that was released stays released
      key_mode = locked.key_mode,
      key_expires_at = case when locked.key_mode = job.key_mode then job.key_expires_at else locked.key_expires_at end,
      newer_id = null
  from before
  cross join freed
  join locked on locked.id = freed.id
  where job.id = before.job_id
),
follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select locked.parent_id, 'wake'
  from removed
  join locked on locked.id = removed.job_id
  where locked.parent_id is not null
  union all
  select removed.next_id, 'wake'
  from removed
  where removed.next_id is not null
  union all
  select asked.job_id, 'cancel-children'
  from asked
),
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select removed.job_id, moment.at, 'cancelled', cast(:details as jsonb)
  from removed
  cross join moment
  union all
  select asked.job_id, moment.at, 'cancel-requested', cast(:details as jsonb)
  from asked
  cross join moment
)
select
  case
    when exists (select from removed) then 'CANCELLED'
    when exists (select from run) then 'REQUESTED'
    else 'ALREADY_FINISHED'
  end as outcome
from locked
