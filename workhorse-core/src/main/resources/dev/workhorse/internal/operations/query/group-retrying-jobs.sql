-- Groups the live jobs whose last attempt failed by job type, exception class and root cause, the largest group first.
-- It scans only the first :max_scanned jobs by due time. Each group's failures per minute come from the latest 25
-- failures of each job.
-- Locks: none.
-- Indexes: job_run_retrying_idx, job_event_pk.
with moment as materialized (
  select workhorse.clock() as at
),
scanned as materialized (
  select job_id, type, state, run_at
  from workhorse.job_run
  where attempt > case when state = 'running' then 1 else 0 end and not suspended
  order by run_at
  limit :max_scanned
),
failing as materialized (
  select
    scanned.*, last.id as event_id, last.at, last.attempt, last.details ->> 'type' as error_type,
    workhorse.error_cause(last.details) as cause
  from scanned
  cross join lateral (
    select id, kind, at, attempt, details
    from workhorse.job_event
    where job_event.job_id = scanned.job_id and kind in ('attempt-failed', 'retried')
    order by id desc
    limit 1
  ) as last
  where last.kind = 'attempt-failed'
),
grouped as (
  select
    type, error_type, cause, count(*) as jobs, max(attempt) as highest_attempt, max(at) as latest_at,
    min(run_at) filter (where state = 'scheduled') as next_attempt_at,
    array_agg(job_id order by event_id desc) as ids, max(event_id) as latest_event, count(*) over () as groups
  from failing
  group by type, error_type, cause
  order by jobs desc, type, error_type, cause
  limit 1000
)
select
  type, error_type, cause, workhorse.error_name(error_type, cause) as error_name, jobs, highest_attempt, latest_at,
  next_attempt_at, ids[1] as latest_id, curve.*,
  (select details ->> 'message' from workhorse.job_event where job_id = ids[1] and id = latest_event) as error_message,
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
