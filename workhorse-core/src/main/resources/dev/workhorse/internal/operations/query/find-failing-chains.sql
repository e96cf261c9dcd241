-- Finds work that keeps failing without leaving an open dead letter, because each failing job is replaced (superseded)
-- by a newer one. Follows each chain from a live job back through up to ten jobs that it superseded, and reports the
-- chains with at least :min_setbacks failed or postponed attempts in total. Returns one row with the latest error per
-- recurring job, and otherwise per queue and job type.
-- The search starts from the latest job of each recurring job whose last run did not succeed, and from the jobs that
-- replaced the latest 50 jobs to be superseded after a failure in the last hour. The search for those 50 stops after
-- 5,000 superseded jobs, or after 200 that had started. It also starts from the jobs that follow recent dead letters.
-- A chain leads through the dead letters of a key, unless an operator has dismissed or redriven them. They count only
-- if :min_setbacks earlier jobs have failed, because a new request after one failure may follow a repair.
-- If a short retention has removed the failed runs of a recurring job, its live run still has their count.
-- Dead letters and removed runs are distant evidence, which is left out if the superseded jobs suffice.
-- Locks: none.
-- Indexes: job_outcome_finished_idx, job_pk, job_run_pk, job_newer_idx, job_outcome_pk, job_event_pk,
-- job_outcome_open_idx; it scans recurring_job.
with recursive candidate as (
  (
    select last_job_id as job_id, name as schedule
    from workhorse.recurring_job
    where unsuccessful_since is not null
    limit 1000
  )
  union all
  select (select newer_id from workhorse.job where job.id = latest.job_id), null
  from (
    select job_id
    from (
      select job_id
      from (
        select job_id, attempt
        from workhorse.job_outcome
        where state = 'superseded'
          and keep_until is null
          and finished_at > (select workhorse.clock()) - interval '1 hour'
        order by finished_at desc
        limit 5000
      ) as scanned
      where attempt > 0
      limit 200
    ) as begun
    where (select true from workhorse.job_event where job_id = begun.job_id and kind = 'attempt-failed' limit 1)
    limit 50
  ) as latest
  union all
  select job_id, null
  from (
    \ir jobs-after-letters.part.sql
  ) as newer
),
chain as (
  select
    last.job_id as last_id, last.schedule, run.queue, run.type, last.job_id, 0 as depth, 0 as attempts,
    cast(null as timestamptz) as finished_at, false as distant
  from (select job_id, max(schedule) as schedule from candidate group by job_id) as last
  cross join lateral (select queue, type from workhorse.job_run where job_id = last.job_id limit 1) as run
  union all
  select
    chain.last_id, chain.schedule, chain.queue, chain.type, earlier.id, chain.depth + 1,
    -- An occurrence is never superseded while it runs, so each of its attempts failed or lost its node.
    case when chain.schedule is not null then outcome.attempt else 0 end, outcome.finished_at,
    chain.distant or outcome.state = 'failed'
  from chain
  cross join lateral (
    select *
    from (select id, key_mode from workhorse.job where newer_id = chain.job_id limit 100) as replaced
    order by id desc
    limit 1
  ) as earlier
  cross join lateral (select * from workhorse.job_outcome where job_id = earlier.id limit 1) as outcome
  where chain.depth < 10 and (
    outcome.state = 'superseded'
    or outcome.state = 'failed' and not outcome.dismissed and earlier.key_mode is not null
      and (select redrive_of from workhorse.job where job.id = chain.job_id) is null
  )
),
removed as (
  select
    last_id, schedule, queue, type, cast(null as uuid) as job_id, depth + 1 as depth,
    cast(live.occurrence ->> 'failedBefore' as bigint) - attempts as attempts, live.created_at, true as distant
  from (
    select last_id, schedule, queue, type, max(depth) as depth, sum(attempts) as attempts
    from chain
    where schedule is not null
    group by last_id, schedule, queue, type
  ) as kept
  cross join lateral (
    select occurrence, created_at, redrive_of from workhorse.job where id = kept.last_id limit 1
  ) as live
  where live.redrive_of is null
),
failed as (
  select
    link.*, coalesce(setback.at, link.finished_at) as at, setback.error,
    greatest(link.attempts, setback.attempt, cast(setback.at is not null as integer)) as setbacks,
    greatest(link.attempts, setback.attempt) as failures
  from (select * from chain union all select * from removed where attempts > 0) as link
  left join lateral workhorse.last_setback(link.job_id) as setback on true
),
weighed as (
  select
    *, count(*) filter (where depth > 0 and failures > 0) over whole as failed_jobs,
    sum(setbacks) filter (where not distant) over whole >= :min_setbacks
      and max(depth) filter (where not distant) over whole > 0 as superseded_suffice
  from failed
  where setbacks > 0
  window whole as (partition by last_id)
),
latest as (
  select distinct on (last_id)
    last_id, schedule, queue, type, coalesce(job_id, last_id) as job_id, at, error,
    sum(setbacks) over whole as setbacks, sum(failures) over whole as failures, min(at) over whole as first_at,
    max(depth) over whole as depth
  from weighed
  where not distant or superseded_suffice is not true and (job_id is null or failed_jobs >= :min_setbacks)
  window whole as (partition by last_id)
  order by last_id, error is null, weighed.depth
)
select distinct on (schedule, queue, type)
  schedule, queue, type, error ->> 'type' as error_type, workhorse.error_cause(error) as cause,
  workhorse.error_name(error ->> 'type', workhorse.error_cause(error)) as error_name,
  error ->> 'message' as error_message, job_id as latest_id, at as latest_at, setbacks as highest_attempt,
  count(*) over alike as jobs, min(first_at) over alike as first_at,
  max(failures) over alike >= :min_setbacks as keeps_failing
from latest
where setbacks >= :min_setbacks and depth > 0
window alike as (partition by schedule, queue, type)
order by schedule, queue, type, at desc
