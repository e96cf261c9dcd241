-- Makes claimed jobs ready again whose handlers have not begun, in their old places and with their attempts back.
-- Answers with what an operator has asked for meanwhile, which the same transaction then applies as to any waiting job.
-- Locks each run, and the job of one with such a request, and skips those that others hold.
-- Indexes: job_pk, job_run_pk.
with held as materialized (
  select run.*
  from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
  cross join lateral (
    select job_run.ctid as place, job_run.attempt, job_run.cancel_request, job_run.purge_request
    from workhorse.job_run
    where job_run.job_id = given.job_id
      and job_run.fence = given.fence
      and job_run.worker is not null
    for no key update skip locked
  ) as run
  where coalesce(run.cancel_request, run.purge_request) is null
    or (select true from workhorse.job where job.id = given.job_id for update skip locked)
),
released as (
  update workhorse.job_run
  set state = 'ready',
      attempt = job_run.attempt - case when job_run.suspended then 0 else 1 end,
      ahead = true,
      cancel_request = null,
      purge_request = null,
      worker = null,
      started_at = null,
      lease_until = null
  from held
  where job_run.ctid = held.place
  returning job_run.job_id, job_run.fence, held.attempt, held.cancel_request, held.purge_request
),
event as (
  insert into workhorse.job_event (job_id, at, kind, attempt)
  select released.job_id, workhorse.clock(), 'attempt-released', released.attempt
  from released
  where released.cancel_request is null
)
select job_id, fence, cancel_request, purge_request from released
