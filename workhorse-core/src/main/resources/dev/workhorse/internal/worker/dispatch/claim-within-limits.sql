-- Claims due jobs as claim-jobs.sql does, for free slots or ahead of them, no more than may run and start. A limit of
-- the queue locks it until the claim is committed. With limits for each concurrency key, keys of one priority take
-- turns, from where the last claim stopped round to there again, then on to the next priority. The claim stops when it
-- has found enough jobs, even if others take them before it does, and when it has passed many full keys, so that the
-- next one goes on from there. Jobs without a key have the same chance if there are too many.
-- Answers with the room in the queue and the place where the turns stopped, even without a job, and with nothing if
-- the queue is paused. The turns may find jobs that have become ready after the statement began, which it does not see:
-- they are left for the next claim, and it tells so.
-- A job that the node will end without calling its handler uses up no rate.
-- Indexes: job_run_ready_idx, job_run_turn_idx, job_run_running_idx, job_run_order_idx, queue_control_pk,
-- start_log_pk, job_pk.
with room as materialized (
  select least(:most, (queue.capacity).jobs) as jobs, (queue.capacity).rate_free_at, queue.held_back
  from (
    select
      case
        when cast(:running as integer) is not null or cast(:starts as integer) is not null
        then workhorse.lock_queue(:queue, :running, :starts, :period_ms)
      end as capacity,
      case when exists (select from workhorse.lingering_handler) then workhorse.held_back_jobs() else '{}' end
        as held_back
    where not exists (select from workhorse.queue_control where queue_control.queue = :queue)
    offset 0
  ) as queue
),
turn as materialized (
  select turn.*
  from room
  cross join lateral workhorse.lock_jobs_in_turns(
    (:queue, :types, room.jobs, :running_per_key, :starts_per_key, :period_ms_per_key, :ordered),
    (:first_key, :rank, :round, :key), :most_passed, :freed_keys, room.held_back
  ) as turn
  where :in_turns
    and room.jobs > 0
),
keyless as (
  select job_run.ctid
  from workhorse.job_run
  where job_run.queue = :queue
    and job_run.state = 'ready'
    and (job_run.concurrency_key is null) is true
    and job_run.type = any (:types)
    and job_run.job_id <> all (cast((select room.held_back from room) as uuid[]))
  order by -job_run.priority, job_run.run_at, job_run.job_id
  limit coalesce((select room.jobs from room), 0)
  for no key update skip locked
),
keyed as (
  select job_run.ctid
  from workhorse.job_run
  where job_run.queue = :queue
    and job_run.state = 'ready'
    and (job_run.concurrency_key is null) is false
    and job_run.type = any (:types)
    and job_run.job_id <> all (cast((select room.held_back from room) as uuid[]))
    and not :in_turns
  order by -job_run.priority, job_run.run_at, job_run.job_id
  limit coalesce((select room.jobs from room), 0)
  for no key update skip locked
),
picked as materialized (
  select job_run.ctid, job_run.job_id, job_run.type, job_run.crashes
  from workhorse.job_run
  where job_run.ctid = any (array(
    select unnest(turn.row_ids) from turn
    union all
    select keyless.ctid from keyless
    union all
    select keyed.ctid from keyed
  ))
  order by -job_run.priority, case when :in_turns then random() end, job_run.run_at, job_run.job_id
  limit coalesce((select room.jobs from room), 0)
),
moment as materialized (
  select
    clock.at, clock.at + make_interval(secs => :lease_ms / 1000.0) as lease_until,
    cast(date_part('epoch', clock.at) * 1000000 as bigint) as fence
  -- after it has locked the queue and the keys
  from (select workhorse.clock() as at from picked limit 1) as clock
),
claimed as (
  update workhorse.job_run
  set state = 'running',
      attempt = attempt + case when suspended then 0 else 1 end,
      fence = greatest(job_run.fence + 1, moment.fence),
      ahead = cast(:ahead_types as text[]) is not null,
      holds_key = :ordered and concurrency_key is not null,
      purge_request = null,
      worker = :worker,
      started_at = moment.at,
      lease_until = moment.lease_until
  from moment
  where job_run.ctid = any (array(
    select picked.ctid
    from picked
    where cast(:ahead_types as text[]) is null
      or (
        picked.crashes = 0
        and picked.type = any (:ahead_types)
        -- not exists, which PostgreSQL 18 may answer by reading the whole table
        and (select job.options ->> 'maxAttempts' from workhorse.job where job.id = picked.job_id) <> '1'
      )
  ))
  returning
    job_run.job_id, job_run.type, job_run.attempt, job_run.fence, job_run.suspended, job_run.priority, job_run.run_at,
    job_run.started_at, job_run.crashes, job_run.concurrency_key
),
started as materialized (
  select
    claimed.*, job.*,
    ceil(date_part('epoch', cast(job.options ->> 'deadline' as timestamptz) - claimed.started_at) * 1000) as deadline_ms
  from claimed
  cross join lateral (
    select
      job.parent_id, job.depth, job.options, job.event, job.occurrence, job.trace_context,
      case when pg_column_size(job.payload) <= :longest_payload then cast(job.payload as text) end as payload
    from workhorse.job
    where job.id = claimed.job_id
    limit 1
  ) as job
),
counted as materialized (
  select workhorse.count_starts(:queue, starts.keys, :starts, :period_ms, :starts_per_key, :period_ms_per_key)
  from (
    select array(
      select started.concurrency_key
      from started
      where started.crashes < :max_crashes and coalesce(started.deadline_ms > 0, true)
    ) as keys
  ) as starts
  where cast(:starts as integer) is not null
    or cast(:starts_per_key as integer) is not null
)
select
  room.jobs as room, (turn.stop).rank as at_rank, (turn.stop).round as at_round, (turn.stop).key as at_key, turn.early,
  turn.busy or (select count(*) from picked) < least(room.jobs, cardinality(turn.row_ids)) as busy,
  ceil(date_part('epoch', least(room.rate_free_at, turn.rate_free_at) - workhorse.clock()) * 1000) as rate_free_ms,
  job.job_id, job.type, job.attempt, job.fence, job.suspended, job.parent_id, job.depth,
  case when octet_length(job.payload) <= :longest_payload then job.payload end as payload, job.crashes,
  job.options, cast(job.event ->> 'id' as uuid) as event_id, job.event ->> 'name' as event_name,
  cast(job.event ->> 'emittedAt' as timestamptz) as event_at, job.occurrence, job.deadline_ms,
  job.trace_context, date_part('epoch', job.started_at - job.run_at) * 1000 as overdue_ms,
  case when :in_turns then job.concurrency_key end as limited_key, job.started_at
from room
left join turn on true
left join counted on true
left join started as job on true
order by -job.priority, job.run_at, job.job_id
