-- Records how a batch of attempts ended, whatever mix of results it is but suspensions. An attempt counts only with its
-- live fence; a row that another transaction has locked is passed over and recorded later. An attempt that is to be
-- cancelled ends its job unless it succeeded. A released job keeps its place in the queue and its number of attempts. A
-- job behind which another waits is not retried, and requests the wake-up of that one when it ends. Locks job_run rows
-- in the order of their ids and finds them again by ctid: a row that moved in the meantime is recorded later. Each row
-- is looked up by itself and what is known of it is handed on, so that no plan compares all with all. Answers with the
-- attempts that were recorded and how they ended. Index: job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
held as materialized (
  select
    run.place, run.job_id, run.attempt, run.started_at, run.next_id, run.watched,
    given.attempts, cast(given.result as jsonb) as result, given.delay_ms, ending.name as ending,
    case when ending.name = 'cancelled' then run.cancel_request else cast(given.error as jsonb) end as error,
    case ending.name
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
      job_run.ctid as place, job_run.job_id, job_run.attempt, job_run.started_at, job_run.cancel_request,
      job_run.next_id, job_run.watched
    from workhorse.job_run
    where job_run.job_id = given.job_id
      and job_run.fence = given.fence
      and job_run.worker is not null
    for update skip locked
  ) as run
  cross join lateral (
    select
      case
        when run.cancel_request is not null and given.ending <> 'succeeded' then 'cancelled'
        when run.next_id is not null and given.ending in ('failed', 'retried') then 'superseded'
        else given.ending
      end as name
  ) as ending
),
finished as (
  delete from workhorse.job_run
  using held
  where job_run.ctid = held.place
    and held.ending in ('succeeded', 'failed', 'cancelled', 'superseded')
  returning job_run.fence, held.*
),
outcome as (
  insert into workhorse.job_outcome (job_id, state, attempt, result, error, started_at, finished_at, keep_until)
  select
    finished.job_id, finished.ending, finished.attempts, finished.result,
    case
      when finished.ending = 'superseded'
      then jsonb_build_object('type', 'superseded', 'message', 'superseded by reinvoke')
      else finished.error
    end,
    finished.started_at, moment.at, moment.at + make_interval(secs => finished.retention_ms / 1000.0)
  from finished
  cross join moment
),
follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select finished.next_id, 'wake'
  from finished
  where finished.next_id is not null
  union all
  select finished.job_id, 'cancel-children'
  from finished
  where finished.ending = 'superseded'
),
again as (
  update workhorse.job_run
  set state = case when held.delay_ms > 0 then 'scheduled' else 'ready' end,
      run_at = case
        when held.ending = 'released' then job_run.run_at
        else moment.at + make_interval(secs => held.delay_ms / 1000.0)
      end,
      attempt = held.attempts,
      suspended = held.ending = 'released' and job_run.suspended,
      ahead = false,
      worker = null,
      started_at = null,
      lease_until = null
  from held
  cross join moment
  where job_run.ctid = held.place
    and held.ending in ('retried', 'released')
  returning job_run.fence, held.*
),
recorded as (
  select * from finished
  union all
  select * from again
),
event as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select
    recorded.job_id, moment.at,
    case recorded.ending
      when 'released' then 'attempt-released'
      when 'cancelled' then 'cancelled'
      else 'attempt-failed'
    end,
    case when recorded.ending = 'released' then recorded.attempt else recorded.attempts end,
    recorded.error
  from recorded
  cross join moment
  where recorded.ending <> 'succeeded'
  union all
  select
    finished.job_id, moment.at, 'superseded', finished.attempts,
    jsonb_build_object('message', 'superseded by reinvoke', 'as', finished.next_id)
  from finished
  cross join moment
  where finished.ending = 'superseded'
)
select job_id, fence, ending, (next_id is not null or watched) and ending <> 'released' as followed from recorded
