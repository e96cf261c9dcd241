-- Takes jobs whose lease has expired away from their worker, and makes them ready again. Increments their fencing token
-- (fence), so that the old attempt can write nothing more. Returns each job, with its queue if it is ready again, and
-- with its type if its handler had started.
-- - If a job was claimed before a thread was free, and neither heartbeats nor stored steps show that its handler has
--   started, the attempt is not counted.
-- - If the node has died, the job's crash count goes up, unless the job has been through a crash before and its handler
--   had not started this time. Nodes record the start of such a job at once, so it is certain that it did not cause
--   this crash.
-- - If the node is live, the handler may still be running, so it is listed in lingering_handler until it returns.
-- - A job ends instead of becoming ready if it was cancelled, or a newer job with its key waits to replace it (see
--   overruled.part.sql). It also ends, as cancelled, if its purge was requested and its handler had not started.
-- Locks: the job_run rows, in the order of their ids; skips locked ones. Checks the lease again under the lock.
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
    held.*, step.advanced, held.ahead and not step.stored as unbegun,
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
    select count(*) > 0 as stored, count(*) > count(checkpoint.failure_of) as advanced
    from workhorse.checkpoint
    where checkpoint.job_id = held.job_id
      and checkpoint.stored_at >= held.started_at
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
      || case when taken.unbegun and not taken.suspended then cast('{"uncounted": true}' as jsonb) else '{}' end
  from taken
  returning job_id
)
-- Selecting from event makes PostgreSQL insert those rows first. The history rows of end.part.sql come after them,
-- because nothing reads that insert and so it runs last.
select event.job_id, recovered.queue, case when not taken.unbegun then taken.type end as lost_type
from event
join taken using (job_id)
left join recovered using (job_id)
