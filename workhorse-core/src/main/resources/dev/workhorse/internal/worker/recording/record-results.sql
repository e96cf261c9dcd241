-- Records the results of several attempts: ends each job, or puts it back for another attempt. Attempts whose handlers
-- have begun to wait are recorded by suspend-attempts.sql instead. Returns the attempts that were recorded, how each
-- ended, and whether another job, such as that of its failure handler, waits for it. An attempt that has lost its lease
-- changes nothing.
-- If an attempt did not succeed, two things override its result (see overruled.part.sql): a cancellation request, or a
-- newer job with the same key that waits to replace this one. An attempt that its node released, for example at
-- shutdown, has not failed. So its job is not replaced, and keeps its position in the queue.
-- Locks: the job_run rows, in the order of their ids. Skips one that is locked or has just changed, which the caller
-- records later.
-- Index: job_run_pk. Each row is looked up separately and carries its input values along, so that no plan has to join
-- the input a second time.
with moment as materialized (
  select workhorse.clock() as at
),
held as materialized (
  select
    run.*, given.attempts, cast(given.result as jsonb) as result, given.delay_ms, decided.ending,
    case when decided.ending = 'cancelled' then run.cancel_request else cast(given.error as jsonb) end as error,
    case decided.ending
      when 'cancelled' then given.cancelled_retention_ms
      when 'superseded' then null
      else given.retention_ms
    end as retention_ms
  from (
    select *
    from unnest(
      cast(:job_ids as uuid[]), cast(:fences as bigint[]), cast(:attempts as bigint[]), cast(:ends as text[]),
      cast(:results as text[]), cast(:errors as text[]), cast(:delays_ms as bigint[]),
      cast(:retentions_ms as bigint[]), cast(:cancelled_retentions_ms as bigint[])
    ) as row (job_id, fence, attempts, ending, result, error, delay_ms, retention_ms, cancelled_retention_ms)
    order by row.job_id
  ) as given
  cross join lateral (
    select
      job_run.ctid as row_id, job_run.attempt, job_run.run_at, job_run.started_at, job_run.cancel_request,
      \ir ../overruled.part.sql
    \ir ../leased-run.part.sql
    for update skip locked
  ) as run
  cross join lateral (
    select
      case
        when given.ending = 'succeeded' then 'succeeded'
        when given.ending = 'released' and run.overruled = 'superseded' then 'released'
        else coalesce(run.overruled, given.ending)
      end as ending
  ) as decided
),
ending as (
  select
    held.row_id, held.ending as state, moment.at, held.attempts as attempt, held.result, held.error,
    moment.at + held.retention_ms * interval '1 millisecond' as keep_until
  from moment
  cross join held
  where held.ending in ('succeeded', 'failed', 'cancelled', 'superseded')
),
\ir ../../state/end.part.sql,
putting_back as (
  select
    held.row_id, held.ending as reason, held.attempts as attempt, held.attempt as claimed_attempt, held.error,
    held.started_at,
    case
      when held.ending = 'released' then held.run_at
      else (select moment.at from moment) + held.delay_ms * interval '1 millisecond'
    end as run_at
  from held
  where held.ending in ('retried', 'released')
),
again as (
  \ir ../../state/put-back.part.sql
  from putting_back
  where job_run.ctid = putting_back.row_id
  returning
    job_run.job_id, job_run.fence, job_run.watched, putting_back.reason, putting_back.error,
    putting_back.started_at, putting_back.run_at,
    case when putting_back.reason = 'released' then putting_back.claimed_attempt else job_run.attempt end as attempt
),
event as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select
    again.job_id, (select moment.at from moment),
    case when again.reason = 'released' then 'attempt-released' else 'attempt-failed' end, again.attempt,
    coalesce(again.error, '{}') || jsonb_build_object('startedAt', again.started_at, 'dueAt', again.run_at)
      || case when again.reason = 'retried' then jsonb_build_object('fence', again.fence) else '{}' end
  from again
)
select job_id, fence, state as ending, coalesce(next_id, failure_job_id) is not null as followed, watched from ended
union all
select job_id, fence, reason, watched and reason = 'retried', false from again
