-- Measures the harm that the dead letters and retrying jobs of the given types do, by queue and type. It reads up to
-- :max_scanned of each. FailingTypes.FailingType describes the columns.
-- Locks: none.
-- Indexes: job_run_setback_idx, job_run_pk, job_run_order_idx, job_outcome_pending_idx, job_pk, job_event_pk,
-- type_history_pk.
with recent as materialized (
  select workhorse.clock() - interval '3 minutes' as since
),
retrying as materialized (
  \ir retrying-runs.part.sql
),
unsuccessful as (
  select id as job_id, queue, type, finished_at, false as blocks_key
  from workhorse.open_letters(null, null, null, cast(:max_scanned as integer))
  union all
  select
    job_id, queue, type, null,
    case when concurrency_key is not null and holds_key and (
      select attempt - cast(worker is not null as integer) >= cast(:min_attempts as integer)
      from workhorse.job_run
      where job_id = retrying.job_id
    ) then (
      select behind.state = 'ready'
      from workhorse.job_run as behind
      where behind.queue = retrying.queue and behind.concurrency_key = retrying.concurrency_key
        and octet_length(behind.concurrency_key) > 0 and behind.state <> 'running' and behind.job_id <> retrying.job_id
      order by not behind.holds_key, greatest(behind.run_at, behind.placed_at)
      limit 1
    ) end
  from retrying
),
-- A job counts once, at its first failure, so that its retries in a quiet night do not look like an outage. failed_at
-- is null for a job that was only postponed.
failing as materialized (
  select
    queue, type, count(finished_at) as dead_letters, count(*) - count(finished_at) as retrying_jobs,
    count(*) filter (where blocks_key) as blocked_keys,
    date_trunc('minute', coalesce(failure.at, finished_at), 'UTC') as failed_at
  from unsuccessful
  left join lateral (
    select at
    from workhorse.job_event
    where job_id = unsuccessful.job_id and kind = 'attempt-failed'
    order by id
    limit 1
  ) as failure on true
  where type = any (cast(:types as text[]))
  group by queue, type, failed_at
),
-- The successes of an hour count at its last minute, because they may have followed its failures.
outcome (type, at, failures, successes, failed_attempts) as (
  select type, failed_at, dead_letters + retrying_jobs, 0, 0 from failing where failed_at is not null
  union all
  select type, at + (minutes - 1) * interval '1 minute', 0, succeeded, failed_attempts
  from workhorse.type_history
  where minutes in (1, 60) and at >= (select min(failed_at) from failing) - interval '13 hours'
    and type = any (cast(:types as text[]))
),
-- One row for each period that ends now. The shortest is the recent one, because nodes store successes a minute late.
-- The longest begins 12 hours before the first failure, so that yesterday's run does not excuse a daily job.
period as (
  select
    type, since, sum(sum(failures)) over newer as failures, sum(sum(successes)) over newer as successes,
    sum(failed_attempts) as failed_attempts, lead(since) over newer is null as is_longest
  from (
    select
      outcome.*, least(at, (select since from recent)) as since,
      min(at) filter (where failures > 0) over (partition by type) as first_failed_at
    from outcome
  ) as dated
  where at >= first_failed_at - interval '12 hours'
  group by type, since
  window newer as (partition by type order by since desc)
),
ratio as (
  select
    type,
    greatest(
      max(failures / (failures + successes)) filter (where failures + successes >= 10 or is_longest),
      -- A very busy type can have more failing jobs than were read, so its attempts count as well.
      max(failed_attempts / (failed_attempts + successes))
        filter (where since = (select since from recent) and failed_attempts >= cast(:max_scanned as integer))
    ) as failure_ratio
  from period
  group by type
)
select queue, type, dead_letters, retrying_jobs, blocked_keys, coalesce(failure_ratio, 0) as failure_ratio
from (
  select
    queue, type, sum(dead_letters) as dead_letters, sum(retrying_jobs) as retrying_jobs,
    sum(blocked_keys) as blocked_keys
  from failing
  group by queue, type
) as counted
-- PostgreSQL never runs a full join as a nested loop, which would be slow for many rows.
full join ratio using (type)
