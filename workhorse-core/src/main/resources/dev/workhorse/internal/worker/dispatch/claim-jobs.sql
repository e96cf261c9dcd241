-- Claims due jobs of one queue that is not paused, of the types this node handles: by priority, then due time, then
-- age. Looks at jobs with and without a concurrency key one after the other, as they lie apart in the index: a queue
-- with a limit per key finds the latter behind any number of the former. Locks the first of both and passes over rows
-- that others hold. Found again by ctid alone, so that no plan reads an index for it: a row that moved in the meantime
-- is left for the next claim. A suspended attempt continues, which does not count as another one. Begins behind a place
-- in that order: what was claimed before lies dead in the index, and an old transaction elsewhere keeps it there. Of
-- what it picks ahead of free slots, it leaves the jobs that have one attempt only, or whose node has died before. A
-- long payload is left to be read when the attempt begins. Fences follow the time, so that they differ from those of
-- claims that a failover to an asynchronous standby has lost, and whose handlers still run.
-- Skips jobs that wait for a lingering handler. The caller sorts the rows by position.
-- Indexes: job_run_ready_idx, queue_control_pk, job_pk.
with moment as materialized (
  select
    clock.at, clock.at + make_interval(secs => :lease_ms / 1000.0) as lease_until,
    cast(date_part('epoch', clock.at) * 1000000 as bigint) as fence
  from (select workhorse.clock() as at) as clock
),
held_back as materialized (
  select case when exists (select from workhorse.lingering_handler) then workhorse.held_back_jobs() else '{}' end as ids
),
keyless as materialized (
  select
    job_run.ctid, job_run.job_id, -job_run.priority as rank, job_run.run_at
  from workhorse.job_run
  where job_run.queue = :queue
    and job_run.state = 'ready'
    and (job_run.concurrency_key is null) is true
    and job_run.type = any (:types)
    and job_run.job_id <> all (cast((select held_back.ids from held_back) as uuid[]))
    and not exists (select from workhorse.queue_control where queue_control.queue = :queue)
    and (-job_run.priority, job_run.run_at, job_run.job_id)
      > (cast(:after_rank as smallint), cast(:after_run_at as timestamptz), cast(:after_id as uuid))
  order by -job_run.priority, job_run.run_at, job_run.job_id
  limit :most
  for no key update skip locked
),
keyed as materialized (
  select
    job_run.ctid, job_run.job_id, -job_run.priority as rank, job_run.run_at
  from workhorse.job_run
  where job_run.queue = :queue
    and job_run.state = 'ready'
    and (job_run.concurrency_key is null) is false
    and job_run.type = any (:types)
    and job_run.job_id <> all (cast((select held_back.ids from held_back) as uuid[]))
    and not exists (select from workhorse.queue_control where queue_control.queue = :queue)
    and (-job_run.priority, job_run.run_at, job_run.job_id)
      > (cast(:after_rank as smallint), cast(:after_run_at as timestamptz), cast(:after_id as uuid))
  order by -job_run.priority, job_run.run_at, job_run.job_id
  limit :most
  for no key update skip locked
),
-- Arrays keep the planner from expecting so many rows that it reads all of job_run to find them again.
picked as (
  select array_agg(first.ctid) as places, array_agg(first.job_id) as ids
  from (select * from keyless union all select * from keyed order by rank, run_at, job_id limit :most) as first
)
update workhorse.job_run
set state = 'running',
    attempt = attempt + case when suspended then 0 else 1 end,
    fence = greatest(job_run.fence + 1, (select moment.fence from moment)),
    ahead = cast(:ahead_types as text[]) is not null,
    purge_request = null,
    worker = :worker,
    started_at = (select moment.at from moment),
    lease_until = (select moment.lease_until from moment)
from picked
cross join unnest(picked.places, picked.ids) with ordinality as next (place, job_id, position)
cross join lateral (
  select
    job.parent_id, job.depth, job.options, job.event, job.occurrence, job.trace_context,
    case when pg_column_size(job.payload) <= :longest_payload then cast(job.payload as text) end as payload
  from workhorse.job
  where job.id = next.job_id
  limit 1
) as job
where job_run.ctid = next.place
  and (
    cast(:ahead_types as text[]) is null
    or (job_run.crashes = 0 and job_run.type = any (:ahead_types) and job.options ->> 'maxAttempts' <> '1')
  )
returning
  job_run.job_id, job_run.type, job_run.attempt, job_run.fence, job_run.suspended, job.parent_id, job.depth,
  case when octet_length(job.payload) <= :longest_payload then job.payload end as payload, job_run.crashes,
  job.options, cast(job.event ->> 'id' as uuid) as event_id, job.event ->> 'name' as event_name,
  cast(job.event ->> 'emittedAt' as timestamptz) as event_at, job.occurrence,
  ceil(date_part('epoch', cast(job.options ->> 'deadline' as timestamptz) - job_run.started_at) * 1000) as deadline_ms,
  job.trace_context, next.position, -job_run.priority as rank,
  case when next.position = cardinality(picked.ids) then cast(job_run.run_at as text) end as last_run_at,
  date_part('epoch', job_run.started_at - job_run.run_at) * 1000 as overdue_ms
