-- Lists what keeps a live job from running: a step that it waits in, another job, its debounce window, a lingering
-- handler, a pause, or the lack of a handler. find-reached-limits.sql covers the limits of its queue.
-- Locks: none.
-- Indexes: job_run_pk, job_pk, job_wait_pk, queue_control_pk; it scans worker, which is small.
with run as materialized (
  select * from workhorse.job_run where job_id = :id and worker is null
),
hold (kind, name, filter, job_id, until) as (
  (
    -- an attempt waits for one step, or for several children with one timeout
    select
      case
        when wait.kind = 'child' then 'children'
        when workhorse.signal_name(wait.event) is not null then 'signal'
        else wait.kind
      end,
      case when wait.kind <> 'child' then coalesce(workhorse.signal_name(wait.event), wait.event, wait.name) end,
      cast(nullif(wait.filter, '{}') as text), cast(null as uuid), wait.until
    from run
    join workhorse.job_wait as wait on wait.job_id = run.job_id and wait.fence = run.fence
    where run.state = 'waiting' and wait.ended_at is null
    limit 1
  )
  union all
  select 'predecessor', null, null, after_id, null from run where after_id <> job_id
  union all
  select 'schedule', schedule, null, null, null from run where after_id = job_id and schedule is not null
  union all
  select 'prerequisites', null, null, null, null from run where after_id = job_id and schedule is null
  union all
  select 'debounce', null, null, null, run_at
  from run
  where state = 'scheduled' and attempt = 0 and (select key_mode like '%debounce%' from workhorse.job where id = :id)
    and (select true from workhorse.postponement(:id)) is null
  union all
  select 'lingering-handler', null, null, null, null from run where job_id = any (workhorse.held_back_jobs())
  union all
  select 'paused', null, null, null, case when probe_at is null then nullif(queue_control.until, 'infinity') end
  from run
  join workhorse.queue_control using (queue)
  cross join (select workhorse.clock() as at) as moment
  where
    \ir ../../worker/pause/pause-holds.part.sql
  union all
  select 'unhandled', null, null, null, null
  from run
  where not exists (
    select
    from workhorse.worker
    where run.queue = any (queues) and run.type = any (types) and alive_until > (select workhorse.clock())
  )
)
select hold.*, cast(null as text) as concurrency_key, cast(null as integer) as max
from hold
