--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:3-functions splitStatements:false
create or replace function ${schema}.end_session_as_login(holder integer) returns boolean
language plpgsql volatile strict
set role = none
as $$
begin
  perform pg_terminate_backend(holder);
  return true;
exception when insufficient_privilege then
  return false;
end
$$;

create or replace function ${schema}.end_transactions(marks bigint[]) returns setof boolean
language plpgsql volatile strict
as $$
declare
  holder integer;
begin
  for holder in
    select pg_locks.pid
    from pg_catalog.pg_locks
    where pg_locks.locktype = 'advisory'
      and pg_locks.objsubid = 1
      and pg_locks.database = (select oid from pg_catalog.pg_database where datname = current_database())
      and (cast(pg_locks.classid as bigint) << 32 | cast(pg_locks.objid as bigint)) = any (marks)
  loop
    begin
      perform pg_terminate_backend(holder);
      return next true;
    exception when insufficient_privilege then
      return next ${schema}.end_session_as_login(holder);
    end;
  end loop;
end
$$;

create or replace function ${schema}.decide_waiter(of_waiter uuid, overdue boolean, moment timestamptz) returns text
language plpgsql
as $$
declare
  own_key text;
  cause record;
begin
  select concurrency_key into own_key from ${schema}.job where id = of_waiter for no key update skip locked;
  if found then
    perform from ${schema}.job_run where job_id = of_waiter for update skip locked;
  end if;
  if not found then
    return 'locked';
  end if;
  if overdue then
    perform ${schema}.end_waiter(of_waiter, 'failed', jsonb_build_object(
      'type', 'deadline-passed', 'message', 'The deadline passed while the job waited for its prerequisites'
    ), moment);
    return 'failed';
  end if;
  select ${schema}.stand_in(job_id) as job_id, ended into cause
  from ${schema}.job_link
  where waiter_id = of_waiter and ended is not null and kind = 'after'
  order by ended = 'cancelled', place
  limit 1;
  if cause.ended = 'cancelled' then
    perform ${schema}.end_waiter(of_waiter, 'cancelled', jsonb_build_object(
      'by', 'workhorse', 'reason', format('Prerequisite %s was cancelled', cause.job_id)
    ), moment);
    return 'cancelled';
  elsif found then
    perform ${schema}.end_waiter(of_waiter, 'failed', jsonb_build_object(
      'type', 'prerequisite-failed', 'message', format(case cause.ended
        when 'failed'
        then 'Prerequisite %s failed; retry it to retry this job too. If another job has taken over, retry this job'
        else 'Prerequisite %s was removed; enqueue both jobs again'
      end, cause.job_id)
    ), moment);
    return 'failed';
  end if;
  with releasing as (
    select moment as at, own_key as concurrency_key
  )
update ${schema}.job_run
set state = case when job_run.run_at > releasing.at then 'scheduled' else 'ready' end,
    after_id = null,
    concurrency_key = releasing.concurrency_key
,
      run_at = greatest(job_run.run_at, moment),
      placed_at = moment
  from releasing
  where job_run.job_id = of_waiter;
  if own_key is not null then
    update ${schema}.job set due_at = greatest(${schema}.first_due_at(job), moment) where id = of_waiter;
  end if;
  return 'released';
end
$$;

create or replace function ${schema}.end_waiter(of_waiter uuid, ending text, cause jsonb, moment timestamptz) returns void
language plpgsql
as $$
begin
  with ending as (
    select
      job.id as job_id, ending as state, moment as at, 0 as attempt, cause as error,
      case when ending = 'cancelled' then ${schema}.cancelled_until(job.type, moment) end as keep_until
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
        cast(null as uuid) as parent_id, cast(null as uuid) as newer_id, 'reinvoke' as superseded_by, true as in_history
    ) as defaults
    cross join lateral (
      select
        row_id, job_id, state, at, attempt, result, error, keep_until, parent_id, newer_id, superseded_by, in_history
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
    given.parent_id, given.newer_id, given.in_history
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
  where ended.in_history
    and (ended.state in ('failed', 'cancelled') or (ended.state = 'superseded' and ended.cause is not null))
  union all
  select
    ended.job_id, ended.at, 'superseded', ended.attempt,
    jsonb_build_object('message', ended.error -> 'message', 'as', coalesce(ended.newer_id, ended.next_id))
  from ended
  where ended.in_history
    and ended.state = 'superseded'
)
  update ${schema}.job
  set due_at = greatest(${schema}.first_due_at(job), moment),
      key_hash = case when ending = 'failed' then key_hash end
  where id = of_waiter;
end
$$;

create or replace function ${schema}.stands_for(of_job uuid) returns uuid[]
language plpgsql stable strict
set enable_seqscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
begin
  return array(
    with recursive line (id) as (
      select of_job
      union
      select earlier.id
      from line
      cross join lateral (
        select job.redrive_of as id from ${schema}.job where job.id = line.id and job.redrive_of is not null
        union all
        select job.id
        from ${schema}.job
        where job.newer_id = line.id
          and job.parent_id is null
          and (select state in ('failed', 'superseded') from ${schema}.job_outcome where job_id = job.id)
        offset 0
      ) as earlier
    )
    select line.id from line
  );
end
$$;

create or replace function ${schema}.links_to(of_job uuid) returns table (waiter_id uuid, kind text)
language sql stable
as $$
  select link.waiter_id, link.kind
  from unnest(case
    when (select redrive_of is not null from ${schema}.job where id = of_job)
      or (select true from ${schema}.job where newer_id = of_job limit 1)
    then ${schema}.stands_for(of_job)
    else array[of_job]
  end) as linked (id)
  cross join lateral (select waiter_id, kind from ${schema}.job_link where job_id = linked.id offset 0) as link
  where (select job_id from ${schema}.job_waiter order by job_id limit 1) is not null
$$;

create or replace function ${schema}.needed_by_waiters(jobs uuid[]) returns setof uuid
language plpgsql volatile strict
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
begin
  return query
  select given.id
  from unnest(jobs) as given (id)
  where (
    select true
    from ${schema}.links_to(given.id) as link
    where (select true from ${schema}.job_run where job_id = link.waiter_id)
      or (select state = 'failed' from ${schema}.job_outcome where job_id = link.waiter_id)
    limit 1
  );
end
$$;

create or replace function ${schema}.child_obstacle(of_job uuid, named_job uuid, with_dismissed boolean) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  outcome record;
begin
  select error, dismissed, (select true from ${schema}.checkpoint where job_id = of_job limit 1) as has_steps
  into outcome
  from ${schema}.job_outcome
  where job_id = of_job and concat(state) = 'failed';
  with_dismissed := with_dismissed or (of_job = named_job and outcome.dismissed);
  if outcome.dismissed and not with_dismissed then
    return 'child-dismissed';
  elsif outcome.has_steps is null then
    return null;
  end if;
  if exists (
    select
    from ${schema}.fatal_children(outcome.error) as fatal (name)
    join ${schema}.checkpoint on checkpoint.job_id = of_job and checkpoint.name = fatal.name
    where (select true from ${schema}.job where id = checkpoint.child_id) is null
      or (select state = 'cancelled' from ${schema}.job_outcome where job_id = checkpoint.child_id)
      or (select true from ${schema}.job_event where job_id = checkpoint.child_id and kind = 'redriven' limit 1)
  ) then
    return 'child-lost';
  end if;
  return (
    select child.obstacle
    from (
      select case
        when ${schema}.blocks_parent(job.id) and ${schema}.successor(job.id) is null
        then ${schema}.child_obstacle(job.id, named_job, with_dismissed)
      end as obstacle
      from ${schema}.job
      where job.parent_id = of_job
        and (select dismissed or ${schema}.failed_at_child(error) from ${schema}.job_outcome where job_id = job.id)
      offset 0
    ) as child
    where child.obstacle is not null
    limit 1
  );
end
$$;

create or replace function ${schema}.recovered_key_mode(key_mode text) returns text
language sql immutable
as $$
  select case when key_mode like 'released-de%' then replace(key_mode, 'released-', '') else key_mode end
$$;

create or replace function ${schema}.recovery_obstacle(of_job uuid, in_bulk boolean) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  root uuid := of_job;
begin
  if (select parent_id is not null or abandoned from ${schema}.job where id = of_job) then
    if ${schema}.is_abandoned(of_job) then
      return 'parent-cancelled';
    end if;
    root := (select line.id from ${schema}.lineage(of_job) as line order by line.distance desc limit 1);
  end if;
  return (
    select case
      when schedule.type <> job.type or schedule.payload <> job.payload then 'schedule-changed'
      when not in_bulk then null
      when job.occurrence is not null and schedule.name is null then 'possibly-outdated'
      when job.key_mode is null or job.key_hash is not null then null
      when job.key_mode in ('dedupe', 'debounce', 'debounce-slot')
        or (select true from ${schema}.job_event where job_id = job.id and kind = 'key-released' limit 1)
      then 'possibly-outdated'
    end
    from ${schema}.job
    left join ${schema}.recurring_job as schedule on schedule.name = job.occurrence ->> 'name'
    where job.id = root
      and (select state = 'failed' from ${schema}.job_outcome where job_id = root)
  );
end
$$;

create or replace function ${schema}.stand_in(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  takers uuid[];
begin
  loop
    takers := array(
      select taker.id from ${schema}.taken_over_by(of_job) as taker group by taker.id order by max(taker.turn) desc
    );
    exit when cardinality(takers) <> 1;
    of_job := takers[1];
  end loop;
  if cardinality(takers) = 0 then
    return of_job;
  end if;
  return (
    select last.id
    from unnest(takers) with ordinality as taker (id, ord)
    cross join lateral (select ${schema}.stand_in(taker.id) as id offset 0) as last
    order by (select state = 'succeeded' from ${schema}.job_outcome where job_id = last.id) is true desc, taker.ord
    limit 1
  );
end
$$;

create or replace function ${schema}.successor(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  member uuid := of_job;
  came_from uuid;
  seen record;
begin
  while member is not null loop
    select
      job.parent_id, job.redrive_of,
      (select state in ('failed', 'superseded') from ${schema}.job_outcome where job_id = member) as failed,
      coalesce(job.newer_id, (
        select taker.id
        from ${schema}.taken_over_by(member) as taker
        where not taker.redrive or came_from is null
        order by taker.turn desc
        limit 1
      )) as taker_id
    into seen
    from ${schema}.job
    where job.id = member;
    if seen.failed and nullif(seen.taker_id, came_from) is not null then
      return seen.taker_id;
    end if;
    came_from := case when seen.failed and seen.redrive_of is not null then member end;
    member := case when came_from is null then seen.parent_id else seen.redrive_of end;
  end loop;
  return null;
end
$$;

create or replace function ${schema}.taken_over_by(of_job uuid) returns table (id uuid, redrive boolean, turn bigint)
language sql stable
as $$
  select taker.*
  from (
    select job.newer_id, false, 9223372036854775807
    from ${schema}.job
    where job.id = of_job and job.newer_id is not null and job.parent_id is null
    union all
    select cast(job_event.details ->> 'as' as uuid), job_event.kind = 'redriven', job_event.id
    from ${schema}.job_event
    where job_event.job_id = of_job and job_event.kind in ('redriven', 'superseded')
  ) as taker
  where (select state in ('failed', 'superseded') from ${schema}.job_outcome where job_id = of_job)
$$;

create or replace function ${schema}.wait_was_caught(of_job uuid, error jsonb, step text, failed_at timestamptz) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
begin
  return coalesce(
    error -> 'caughtWaits' @> pg_catalog.to_jsonb(step),
    not exists (
      select
      from pg_catalog.regexp_matches(
        concat('Caused by: ', error ->> 'type', ': ', error ->> 'message', pg_catalog.chr(10), error ->> 'stack'),
        '^Caused by: dev[.]workhorse[.]handler[.](?:ChildFailed|WaitTimeout)Exception: (.*)$', 'gn'
      ) as cause (message)
      where pg_catalog.strpos(cause.message[1], '''' || step || '''') > 0
    )
      and (
        exists (select from ${schema}.checkpoint where job_id = of_job and stored_at > failed_at)
        or exists (select from ${schema}.job_wait where job_id = of_job and kind <> 'child' and since > failed_at)
      )
  );
end
$$;
