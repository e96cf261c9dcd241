-- Groups the live jobs whose last attempt failed or was postponed by job type, exception class and root cause, largest
-- group first. Scans at most :max_scanned jobs (see retrying-runs.part.sql). Also returns each group's failures per
-- minute, counted from the latest 25 failures of each job. Leaves out held jobs, unless :with_held.
-- Locks: none.
-- Indexes: job_run_setback_idx, job_event_pk, job_event_held_idx.
with moment as materialized (
  select workhorse.clock() as at
),
scanned as materialized (
  \ir retrying-runs.part.sql
),
failing as materialized (
  select
    scanned.job_id, scanned.type, scanned.state, scanned.run_at, setback.event_id, setback.at, setback.attempt,
    setback.postponements, setback.postponed_since, setback.error ->> 'type' as error_type,
    workhorse.error_cause(setback.error) as cause
  from scanned
  -- PostgreSQL would decompress the stored error at each use, so the || operator makes an uncompressed copy.
  cross join lateral (
    select event_id, at, attempt, postponements, postponed_since, error || '{}' as error
    from workhorse.last_setback(scanned.job_id)
    offset 0
  ) as setback
  -- A held job that has failed earlier has that failure as its setback, so read the postponement itself.
  where :with_held or setback.postponements is null or (
    select true
    from (select scanned.job_id, false as suspended) as run
    cross join lateral (
      \ir held-step.part.sql
    ) as held
  ) is null
),
grouped as (
  select
    type, error_type, cause, count(*) as jobs, max(attempt) as highest_attempt, max(at) as latest_at,
    min(run_at) filter (where state = 'scheduled') as next_attempt_at,
    coalesce(max(postponements), 0) as postponements, min(postponed_since) as postponed_since,
    array_agg(job_id) as ids, (array_agg(job_id))[array_position(array_agg(event_id), max(event_id))] as latest_id,
    max(event_id) as latest_event, count(*) over () as groups
  from failing
  group by type, error_type, cause
  order by jobs desc, type, error_type, cause
  limit 1000
)
select
  type, error_type, cause, workhorse.error_name(error_type, cause) as error_name, jobs, highest_attempt, latest_at,
  next_attempt_at, postponements, latest_id, least(curve.first_at, postponed_since) as first_at,
  coalesce(curve.minutes_ago, '{}') as minutes_ago, coalesce(curve.failures, '{}') as failures,
  (
    select details ->> 'message' from workhorse.job_event where job_id = latest_id and id = latest_event
  ) as error_message,
  groups > 1000 or (select count(*) from scanned) = :max_scanned as capped
from grouped
cross join lateral (
  select min(first_at) as first_at, array_agg(minutes_ago) as minutes_ago, array_agg(failures) as failures
  from (
    select
      cast(least(60, greatest(0, floor(date_part('epoch', moment.at - failure.at) / 60))) as integer) as minutes_ago,
      count(*) as failures, min(failure.at) as first_at
    from unnest(grouped.ids) as member (id)
    cross join moment
    cross join lateral (
      select job_event.at
      from workhorse.job_event
      where job_event.job_id = member.id and kind = 'attempt-failed'
      order by job_event.id desc
      limit 25
    ) as failure
    group by 1
  ) as minute
) as curve
order by jobs desc, type, error_type, cause
