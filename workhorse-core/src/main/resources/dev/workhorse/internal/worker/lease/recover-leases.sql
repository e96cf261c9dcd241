-- Takes back jobs whose lease has expired, and returns them, with the queue of those that are ready again and the
-- type of those that had begun. Raises their fence, so the old attempt can write nothing more.
-- A job that was claimed ahead and has not begun, as far as heartbeats and steps show, gets its attempt back. If the
-- node has died, the job counts a crash, unless it has one already and has not begun: its node stores that beginning at
-- once, so it cannot be at fault. If the node is live, its handler counts as lingering until it returns.
-- A job ends instead if it is overruled, or as cancelled if it was purged and has not begun.
-- Locks: the runs, in the order of their ids; skips locked ones. Checks the lease again under the lock.
-- Indexes: job_run_pk, checkpoint_pk, worker_pk, job_pk.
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
      job_run.ctid as row_id, job_run.job_id, job_run.type, job_run.run_at, job_run.fence, job_run.attempt,
      job_run.worker, job_run.started_at, job_run.cancel_request, job_run.purge_request, job_run.ahead,
      job_run.suspended,
      \ir ../overruled.part.sql
    \ir ../leased-run.part.sql
      and job_run.lease_until < moment.at
    for update skip locked
  ) as run
),
judged as materialized (
  select
    held.*, step.stored as advanced, held.ahead and not step.stored as unbegun,
    case
      when held.ahead and not step.stored and held.purge_request is not null then 'cancelled'
      else held.overruled
    end as ends_as,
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
putting_back as (
  select judged.*, case when judged.unbegun then 'unbegun' else 'lost' end as reason
  from judged
  where judged.ends_as is null
),
recovered as (
  \ir ../../state/put-back.part.sql,
      fence = job_run.fence + 1,
      crashes = case when putting_back.advanced then 0 else job_run.crashes end
        + case when putting_back.node_died and not (putting_back.unbegun and job_run.crashes > 0) then 1 else 0 end
  from putting_back
  where job_run.ctid = putting_back.row_id
  returning job_run.job_id, job_run.queue
),
ending as (
  select
    judged.row_id, judged.ends_as as state, moment.at,
    judged.attempt - case when judged.unbegun and not judged.suspended then 1 else 0 end as attempt,
    case when judged.ends_as = 'cancelled' then coalesce(judged.cancel_request, judged.purge_request) end as error,
    case when judged.ends_as = 'cancelled' then workhorse.cancelled_until(judged.type, moment.at) end as keep_until,
    (select job.parent_id from workhorse.job where job.id = judged.job_id) as parent_id
  from judged
  cross join moment
  where judged.ends_as is not null
),
\ir ../../state/end.part.sql,
taken as materialized (
  select judged.*, moment.at
  from judged
  cross join moment
  where judged.job_id = any (array(select recovered.job_id from recovered union all select ended.job_id from ended))
),
lingering as (
  insert into workhorse.lingering_handler
  select handler.*
  from taken
  cross join workhorse.as_lingering(taken.job_id, 'lease-lost', taken.at) as handler
  where not taken.node_died
),
event as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select
    taken.job_id, taken.at, 'lease-expired', taken.attempt,
    jsonb_build_object('worker', taken.worker, 'fence', taken.fence)
  from taken
  returning job_id
)
-- Reading event stores it before the history of end.part.sql, which PostgreSQL writes last because nothing reads it.
select event.job_id, recovered.queue, case when not taken.unbegun then taken.type end as lost_type
from event
join taken using (job_id)
left join recovered using (job_id)
