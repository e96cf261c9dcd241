-- Records a batch in which every attempt succeeded: the fast form of record-results.sql, with the same fences, locks
-- and answer. Index: job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
-- As part of the delete, a plan made for a small table would repeat these lookups for each run.
held as materialized (
  select run.place, given.result, given.retention_ms
  from unnest(
    cast(:job_ids as uuid[]), cast(:fences as bigint[]), cast(:results as text[]), cast(:retentions_ms as bigint[])
  ) as given (job_id, fence, result, retention_ms)
  cross join lateral (
    select job_run.ctid as place
    from workhorse.job_run
    where job_run.job_id = given.job_id
      and job_run.fence = given.fence
      and job_run.worker is not null
    for update skip locked
  ) as run
),
finished as (
  delete from workhorse.job_run
  using held
  where job_run.ctid = held.place
  returning
    job_run.job_id, job_run.fence, job_run.attempt, job_run.started_at, job_run.next_id, held.result, held.retention_ms,
    job_run.watched
),
outcome as (
  insert into workhorse.job_outcome (job_id, state, attempt, result, started_at, finished_at, keep_until)
  select
    finished.job_id, 'succeeded', finished.attempt, cast(finished.result as jsonb), finished.started_at, moment.at,
    moment.at + make_interval(secs => finished.retention_ms / 1000.0)
  from moment
  cross join finished
),
follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select finished.next_id, 'wake'
  from finished
  where finished.next_id is not null
)
select job_id, fence, 'succeeded' as ending, next_id is not null or watched as followed from finished
