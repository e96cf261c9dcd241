--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:4-functions splitStatements:false
drop function ${schema}.free_seats(text, integer, integer, integer, bigint);

drop function ${schema}.free_starts(text, text, integer, bigint);

drop function ${schema}.take_turns(text, text[], integer, integer, integer, integer, bigint, boolean, text, text[], integer, integer, text);

create or replace function ${schema}.last_setback(of_job uuid)
returns table (
  event_id bigint, at timestamptz, attempt integer, error jsonb, postponements bigint, postponed_since timestamptz
)
language sql stable
as $$
  select
    coalesce(failure.id, last.id), coalesce(failure.at, last.at),
    case when last.kind = 'postponed' then coalesce(failure.attempt, 0) else last.attempt end,
    case
      when failure.id is not null then failure.details
      when last.kind = 'postponed' then '{"type": "postponed"}' || last.details
      else last.details
    end,
    case when last.kind = 'postponed' then cast(last.details ->> 'times' as bigint) end,
    case when last.kind = 'postponed' then cast(last.details ->> 'since' as timestamptz) end
  from (
    select job_event.id, job_event.kind, job_event.at, job_event.attempt, job_event.details
    from ${schema}.job_event
    where job_event.job_id = of_job and job_event.kind in ('attempt-failed', 'postponed', 'retried')
    order by job_event.id desc
    limit 1
  ) as last
  left join lateral (
    select job_event.id, job_event.kind, job_event.at, job_event.attempt, job_event.details
    from ${schema}.job_event
    where last.kind = 'postponed' and job_event.job_id = of_job and job_event.kind in ('attempt-failed', 'retried')
    order by job_event.id desc
    limit 1
  ) as failure on failure.kind = 'attempt-failed'
  where last.kind <> 'retried'
$$;

create or replace function ${schema}.current_error(of_job uuid) returns table (error jsonb)
language sql stable
as $$
  select job_outcome.error
  from ${schema}.job_outcome
  where job_outcome.job_id = of_job
    and job_outcome.state in ('failed', 'superseded')
  union all
  select setback.error
  from (
    select
(attempt > case when state = 'running' then 1 else 0 end and not suspended)
      or
(attempt = 0 and fence > 0)
      as may_retry
    from ${schema}.job_run
    where job_run.job_id = of_job
    limit 1
  ) as run
  cross join lateral (select * from ${schema}.last_setback(of_job) where run.may_retry offset 0) as setback
$$;

create or replace function ${schema}.end_waiter(of_waiter uuid, ending text, cause jsonb, moment timestamptz) returns void
language plpgsql
as $$
begin
  with ending as (
    select
      job.id as job_id, ending as state, moment as at, 0 as attempt, cause as error,
      case ending
        when 'cancelled' then ${schema}.cancelled_until(job.type, moment)
        else ${schema}.failed_until(job.type, moment)
      end as keep_until
    from ${schema}.job
    where job.id = of_waiter
  ),
ended as (
  delete from ${schema}.job_run
  using (
    select given.*
    from (
      select
        cast(null as tid) as row_id, cast(null as uuid) as job_id, cast(null as smallint) as attempt,
        cast(null as jsonb) as result, cast(null as jsonb) as error, cast(null as timestamptz) as keep_until,
        cast(null as uuid) as parent_id, cast(null as uuid) as newer_id, 'reinvoke' as superseded_by
    ) as defaults
    cross join lateral (
      select
        row_id, job_id, state, at, attempt, result, error, keep_until, parent_id, newer_id, superseded_by
      from ending
    ) as given
  ) as given
  where job_run.ctid = given.row_id or job_run.job_id = given.job_id
  returning
    job_run.job_id, job_run.fence, job_run.started_at, job_run.next_id, job_run.watched, given.state, given.at,
    coalesce(given.attempt, job_run.attempt) as attempt, given.result, given.keep_until, given.error as cause,
    case
      when given.state = 'superseded'
      then jsonb_build_object('type', 'superseded', 'message', 'superseded by ' || given.superseded_by)
      else given.error
    end as error,
    given.parent_id, given.newer_id,
    case
      when given.state = 'failed' then ${schema}.start_failure_job(job_run.job_id, job_run.type, given.at)
    end as failure_job_id
),
outcome as (
  insert into ${schema}.job_outcome (job_id, state, attempt, result, error, started_at, finished_at, keep_until)
  select job_id, state, attempt, result, error, started_at, at, keep_until
  from ended
),
next_woken as (
  insert into ${schema}.follow_up (job_id, kind)
  select ended.next_id, 'wake'
  from ended
  where ended.next_id is not null
)
,
end_follow_up as (
  insert into ${schema}.follow_up (job_id, kind)
  select ended.parent_id, 'wake'
  from ended
  where ended.parent_id is not null
  union all
  select ended.job_id, 'cancel-children'
  from ended
  where ended.state = 'superseded'
),
end_history as (
  insert into ${schema}.job_event (job_id, at, kind, attempt, details)
  select
    ended.job_id, ended.at, case when ended.state = 'cancelled' then 'cancelled' else 'attempt-failed' end,
    case when ended.state <> 'cancelled' or ended.started_at is not null then ended.attempt end, ended.cause
  from ended
  where ended.state in ('failed', 'cancelled') or (ended.state = 'superseded' and ended.cause is not null)
  union all
  select
    ended.job_id, ended.at, 'superseded', ended.attempt,
    jsonb_build_object('message', ended.error -> 'message', 'as', coalesce(ended.newer_id, ended.next_id))
  from ended
  where ended.state = 'superseded'
)
  update ${schema}.job
  set due_at = greatest(${schema}.first_due_at(job), moment),
      key_hash = case when ending = 'failed' then key_hash end
  where id = of_waiter;
end
$$;

create or replace function ${schema}.oldest_supported_version() returns integer
language sql immutable
as $$
  select 2;
$$;
