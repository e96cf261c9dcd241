-- Makes jobs whose lease is over ready again, and raises their fence so that the old attempt can write nothing more. A
-- job that somebody asked to be cancelled, or behind which another waits, ends instead, and requests the wake-up of its
-- parent and of the job behind it. One that was claimed ahead and has not begun, as far as heartbeats and steps tell,
-- gets its attempt back. Counts the nodes that died with it: a node that lives has only lost the lease. Looks at the
-- lease once more under the lock: it may have been renewed, or its attempt ended.
-- The handler of a live node counts until it returns. A purged job that is not known to have begun ends as cancelled.
-- Indexes: job_run_pk, checkpoint_pk, worker_pk.
with moment as materialized (
  select workhorse.clock() as at
),
held as materialized (
  select run.*
  from (
    select *
    from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as row (job_id, fence)
    order by row.job_id
  ) as given
  cross join moment
  cross join lateral (
    select
      job_run.ctid as place, job_run.job_id, job_run.fence, job_run.attempt, job_run.worker, job_run.started_at,
      job_run.cancel_request, job_run.purge_request, job_run.next_id, job_run.ahead, job_run.suspended
    from workhorse.job_run
    where job_run.job_id = given.job_id
      and job_run.fence = given.fence
      and job_run.worker is not null
      and job_run.lease_until < moment.at
    for update skip locked
  ) as run
),
judged as materialized (
  select
    held.*, step.stored as advanced, held.ahead and not step.stored as unbegun,
    coalesce(held.cancel_request, case when held.ahead and not step.stored then held.purge_request end) as cancellation,
    held.attempt - case when held.ahead and not step.stored and not held.suspended then 1 else 0 end as attempts,
    not exists (
      select
      from workhorse.worker
      where worker.id = held.worker
        and worker.alive_until > moment.at
    ) as node_died
  from held
  cross join moment
  cross join lateral (
    select exists (
      select
      from workhorse.checkpoint
      where checkpoint.job_id = held.job_id
        and checkpoint.stored_at >= held.started_at
    ) as stored
  ) as step
),
recovered as (
  update workhorse.job_run
  set state = 'ready',
      attempt = judged.attempts,
      fence = job_run.fence + 1,
      suspended = judged.unbegun and judged.suspended,
      ahead = judged.unbegun,
      crashes =
        case when judged.advanced then 0 else job_run.crashes end + case when judged.node_died then 1 else 0 end,
      worker = null,
      started_at = null,
      lease_until = null
  from judged
  where job_run.ctid = judged.place
    and judged.cancellation is null
    and judged.next_id is null
  returning job_run.queue, judged.*
),
ended as (
  delete from workhorse.job_run
  using judged
  where job_run.ctid = judged.place
    and (judged.cancellation is not null or judged.next_id is not null)
  returning job_run.queue, job_run.type, judged.*
),
outcome as (
  insert into workhorse.job_outcome (job_id, state, attempt, error, started_at, finished_at, keep_until)
  select
    ended.job_id, case when ended.cancellation is not null then 'cancelled' else 'superseded' end, ended.attempts,
    coalesce(
      ended.cancellation, jsonb_build_object('type', 'superseded', 'message', 'superseded by reinvoke')
    ),
    ended.started_at, moment.at,
    case when ended.cancellation is not null then workhorse.cancelled_until(ended.type, moment.at) end
  from ended
  cross join moment
),
follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select job.parent_id, 'wake'
  from ended
  join workhorse.job on job.id = ended.job_id
  where job.parent_id is not null
  union all
  select ended.next_id, 'wake'
  from ended
  where ended.next_id is not null
  union all
  select ended.job_id, 'cancel-children'
  from ended
  where ended.cancellation is null
),
lingering as (
  insert into workhorse.lingering_handler
  select handler.*
  from (select job_id, node_died from recovered union all select job_id, node_died from ended) as taken
  cross join moment
  cross join workhorse.as_lingering(taken.job_id, 'lease-lost', moment.at) as handler
  where not taken.node_died
),
event as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select
    taken.job_id, moment.at, 'lease-expired', taken.attempt,
    jsonb_build_object('worker', taken.worker, 'fence', taken.fence)
  from (
    select job_id, attempt, worker, fence from recovered
    union all
    select job_id, attempt, worker, fence from ended
  ) as taken
  cross join moment
)
select job_id, queue from recovered
