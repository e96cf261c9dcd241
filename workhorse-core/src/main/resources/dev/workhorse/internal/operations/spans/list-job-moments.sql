-- Lists the state changes of a job, oldest first, so that the caller can show where the job's time went. The rows are
-- the job's acceptance, its latest :max_rows history entries and suspensions, and finally its outcome or current state.
-- - started_at: when the attempt that ends at this row was claimed;
-- - due_at: when the wait that begins at this row ends, or null if that is not stored;
-- - open: whether that wait has no end yet.
-- A suspension stores no start time, but its fencing token (fence) is the time of the claim in microseconds (see
-- claim.part.sql).
-- Finding the end of a wait for children or prerequisites takes one lookup per job, so it is done for at most
-- :max_related of each.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_pk, job_event_pk, job_wait_pk, job_link_pk, event_pk.
with suspension as materialized (
  select *, sum(cardinality(children)) over (order by since desc) <= :max_related as within_bound
  from (
    select
      since, max(fence) as fence, min(kind) as kind, min(event) as event, min(until) as until,
      max(ended_at) as ended_at, case when count(*) = 1 then min(name) end as name,
      (array_agg(event_id))[1] as event_id, array_agg(child_id) filter (where kind = 'child') as children,
      bool_or(question_id is not null) as asks
    from workhorse.job_wait
    where job_id = :id
    group by since, kind
    order by since desc
    limit :max_rows
  ) as latest
),
change as (
  (
    select
      job_event.id as place, job_event.kind, job_event.at, job_event.attempt, cast(null as text) as name,
      cast(job_event.details ->> 'startedAt' as timestamptz) as started_at,
      cast(job_event.details ->> 'fence' as bigint) as fence,
      cast(job_event.details ->> 'dueAt' as timestamptz) as due_at, false as open,
      cast(job_event.details ->> 'times' as bigint) as times,
      cast(job_event.details ->> 'since' as timestamptz) as since, job_event.details -> 'unbegun' is not null as unbegun
    from workhorse.job_event
    where job_event.job_id = :id
      and job_event.kind in (
        'attempt-failed', 'lease-expired', 'attempt-released', 'postponed', 'retried', 'run-now', 'rescheduled'
      )
    order by job_event.id desc
    limit :max_rows
  )
  union all
  select
    0,
    case
      when suspension.kind = 'child' then 'children'
      when suspension.asks then 'question'
      when workhorse.signal_name(suspension.event) is not null then 'signal'
      else suspension.kind
    end,
    suspension.since, null, suspension.name, null, suspension.fence,
    case
      when suspension.kind = 'sleep' then suspension.until
      when suspension.ended_at is not null then least(
        suspension.ended_at, suspension.until, (select emitted_at from workhorse.event where id = suspension.event_id)
      )
      when child.known then least(child.finished_at, suspension.until)
    end,
    case when suspension.kind = 'child' then child.live else suspension.kind = 'event' end
      and suspension.ended_at is null,
    null, null, false
  from suspension
  cross join lateral (
    select max(finished_at) as finished_at, bool_and(finished_at is not null) as known, bool_or(live) as live
    from unnest(case when suspension.within_bound then suspension.children end) as awaited (id)
    cross join lateral (
      select
        (select finished_at from workhorse.job_outcome where job_id = awaited.id) as finished_at,
        (select true from workhorse.job_run where job_id = awaited.id) as live
      offset 0
    ) as state
  ) as child
),
prerequisite as (
  select
    count(*) as jobs, max(finished_at) as finished_at,
    bool_and(finished_at is not null) and count(*) <= :max_related as known, bool_or(live) as live
  from (select job_id from workhorse.links_of(:id) limit :max_related + 1) as link
  cross join lateral (
    select
      (select finished_at from workhorse.job_outcome where job_id = link.job_id) as finished_at,
      (select true from workhorse.job_run where job_id = link.job_id) as live
    offset 0
  ) as state
),
moment as (
  select
    0 as part, 0 as place,
    case when job.options -> 'erased' is null then 'accepted' else 'accepted-and-erased' end as kind,
    job.created_at as at, cast(null as smallint) as attempt, cast(null as text) as name,
    cast(null as timestamptz) as started_at, cast(null as bigint) as fence,
    -- A dependent's due_at may have been moved to the end of its prerequisites, so also compute it without that column.
    least(
      workhorse.first_due_at(job),
      case when prerequisite.jobs > 0 then workhorse.first_due_at(jsonb_populate_record(job, '{"due_at": null}')) end
    ) as due_at,
    false as open, cast(null as bigint) as times, cast(null as timestamptz) as since, false as unbegun
  from workhorse.job
  cross join prerequisite
  where job.id = :id
  union all
  select
    0, 1, 'prerequisites', job.created_at, null, null, null, null,
    case when prerequisite.known then prerequisite.finished_at end, prerequisite.live, null, null, false
  from workhorse.job
  cross join prerequisite
  where job.id = :id
    and prerequisite.jobs > 0
  union all
  (select 1, change.* from change order by change.at desc, change.place desc, change.fence desc limit :max_rows)
  union all
  select 1, 0, 'replaced', job.replaced_at, null, null, null, null, null, false, null, null, false
  from workhorse.job
  where job.id = :id
    and job.replaced_at > (select min(change.at) from change)
  union all
  select 2, 0, state, finished_at, attempt, null, started_at, null, null, false, null, null, false
  from workhorse.job_outcome
  where job_id = :id
  union all
  select
    2, 0, cast(state as text), workhorse.clock(), attempt, null, started_at, null, run_at, true, null, null, false
  from workhorse.job_run
  where job_id = :id
)
select
  kind, at, attempt, name, started_at, fence, due_at, open, times, since, unbegun,
  part = 1 and kind <> 'replaced' as counted
from moment
order by part, at, place, fence
