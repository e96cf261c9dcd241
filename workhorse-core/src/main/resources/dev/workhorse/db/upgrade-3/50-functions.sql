--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:3-functions splitStatements:false
drop function ${schema}.take_link_notices(timestamp with time zone, integer);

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

create or replace function ${schema}.postponement(of_job uuid)
returns table (event_id bigint, at timestamptz, times bigint, since timestamptz)
language sql stable
as $$
  select last.id, last.at, cast(last.details ->> 'times' as bigint), cast(last.details ->> 'since' as timestamptz)
  from (
    select job_event.id, job_event.at, job_event.kind, job_event.details
    from ${schema}.job_event
    where job_event.job_id = of_job
      and job_event.kind in ('postponed', 'retried')
    order by job_event.id desc
    limit 1
  ) as last
  where last.kind = 'postponed'
$$;

create or replace function ${schema}.count_dead_attempts(at_least integer) returns bigint
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
declare
  running_index oid := to_regclass(format('%I.job_run_running_idx', '${schema}'));
  read_before bigint;
  live bigint;
  dead bigint;
begin
  for scan in 1..2 loop
    read_before := pg_stat_get_xact_tuples_returned(running_index);
    select count(job_run.lease_until) into live from ${schema}.job_run where job_run.state = 'running';
    dead := coalesce(pg_stat_get_xact_tuples_returned(running_index) - read_before - live, 0);
    if dead < at_least then
      return 0;
    end if;
  end loop;
  return dead;
end
$$;

create or replace function ${schema}.error_matches(error jsonb, name text) returns boolean
language plpgsql immutable
as $$
declare
  class_name text := error ->> 'type';
  short_name text := ${schema}.simple_name(class_name);
  cause text;
begin
  if name in (class_name, short_name) then
    return true;
  end if;
  cause := ${schema}.error_cause(error);
  return coalesce(name in (
    cause, ${schema}.error_name(class_name, cause), ${schema}.error_name(short_name, cause),
    case when cause is null then class_name || ' without a cause' end
  ), false);
end
$$;

create or replace function ${schema}.error_name(class_name text, cause text) returns text
language sql immutable
as $$
  select class_name || coalesce(
    ' caused by ' || cause,
    case when class_name = 'prerequisite-failed' then '' else ' without a cause' end
  )
$$;

create or replace function ${schema}.failure_obstacle(of_job uuid) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  own record;
begin
  select cast(options ->> 'failureOf' as uuid) as letter_id, parent_id, redrive_of into own
  from ${schema}.job
  where id = of_job;
  if own.letter_id is not null and (
    (select dismissed from ${schema}.job_outcome where job_id = of_job)
    or (select failure_job_id from ${schema}.job_failure where job_id = own.letter_id) is distinct from of_job
  ) then
    return 'failure-job-closed';
  elsif (select true from ${schema}.job_failure order by job_id limit 1) is null then
    return null;
  end if;
  return (
    with recursive failed (id) as (
      select of_job
      union all
      select child.id
      from failed
      cross join lateral (
        select job.id
        from ${schema}.job
        where job.parent_id = failed.id
          and (select state = 'failed' from ${schema}.job_outcome where job_id = job.id)
        offset 0
      ) as child
    )
    select obstacle.name
    from (
      select nullif(${schema}.failure_state(failed.id), 'compensated') from failed
      union all
      select ${schema}.failure_state(line.id)
      from (select ${schema}.served_parent(own.parent_id, own.redrive_of) as id offset 0) as parent
      cross join lateral ${schema}.lineage(parent.id) as line
    ) as obstacle (name)
    where obstacle.name is not null
    limit 1
  );
end
$$;

create or replace function ${schema}.failure_state(of_job uuid) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
begin
  return (
    select case
      when (select true from ${schema}.job_run where job_id = failure.failure_job_id)
        or (select state = 'failed' and not dismissed from ${schema}.job_outcome where job_id = failure.failure_job_id)
      then 'failure-job-open'
      when failure.compensated_at is not null then 'compensated'
    end
    from ${schema}.job_failure as failure
    where failure.job_id = of_job
  );
end
$$;

create or replace function ${schema}.start_failure_job(of_job uuid, of_type text, moment timestamptz) returns uuid
language plpgsql
set enable_seqscan = off
as $$
declare
  handler ${schema}.failure_handler;
  new_id uuid;
begin
  select * into handler from ${schema}.failure_handler where type = of_type;
  if not found then
    return null;
  end if;
  new_id := lpad(to_hex(cast(floor(extract(epoch from clock_timestamp()) * 1000) as bigint)), 12, '0')
    || '7fff' || right(cast(gen_random_uuid() as text), 18);
  with new_job as (
    select
      new_id as id, job.queue, handler.failure_type as type, job.payload, job.priority, job.concurrency_key, job.tags,
      job.trace_context, handler.options || jsonb_build_object('failureOf', of_job) as options, moment as created_at
    from ${schema}.job
    where job.id = of_job
  ),
  new_run as (
insert into ${schema}.job (
  id, queue, type, payload, priority, concurrency_key, run_at, tags, options, trace_context, created_at, due_at,
  key_hash, key_mode, key_scope, key_preview, key_length, key_fingerprint, key_window_ms, key_exclusive, key_expires_at,
  secret_tag, parent_id, child_name, cancel_with_parent, depth, event, occurrence, redrive_of, redrive_request
)
select given.*
from (
  select
    cast(null as text) as concurrency_key, cast(null as timestamptz) as run_at, cast(null as text[]) as tags,
    cast(null as jsonb) as trace_context, cast(null as timestamptz) as due_at,
    cast(null as bytea) as key_hash, cast(null as text) as key_mode, cast(null as text) as key_scope,
    cast(null as text) as key_preview, cast(null as smallint) as key_length, cast(null as bytea) as key_fingerprint,
    cast(null as bigint) as key_window_ms, cast(null as boolean) as follow_up,
    cast(null as bigint) as hold_ms, cast(null as bigint) as slot_ms, cast(null as bytea) as secret_tag,
    cast(null as uuid) as parent_id, cast(null as text) as child_name, cast(null as boolean) as cancel_with_parent,
    cast(null as smallint) as depth, cast(null as jsonb) as event, cast(null as jsonb) as occurrence,
    cast(null as uuid) as redrive_of, cast(null as bytea) as redrive_request
) as defaults
cross join lateral (
  select
    id, queue, type, cast(payload as jsonb), priority, concurrency_key, run_at, cast(tags as text[]),
    cast(options as jsonb), cast(trace_context as jsonb), created_at, due_at,
    key_hash, key_mode, key_scope, key_preview, key_length, key_fingerprint, key_window_ms, follow_up,
    coalesce(${schema}.slot_end(created_at, slot_ms), created_at + hold_ms * interval '1 millisecond'), secret_tag,
    parent_id, child_name, cancel_with_parent, depth, event, cast(occurrence as jsonb), redrive_of, redrive_request
  from new_job
) as given
    returning id, queue, type, priority, concurrency_key, created_at as at
  )
insert into ${schema}.job_run (
  job_id, queue, type, priority, concurrency_key, run_at, placed_at, place_id, after_id, fence, state
)
select
  given.id, given.queue, given.type, given.priority, given.concurrency_key, given.run_at, given.placed_at,
  given.place_id, given.after_id, given.fence,
  case
    when given.after_id is not null then 'waiting'
    when given.run_at > given.at and not given.due_at_commit then 'scheduled'
    else 'ready'
  end
from (
  select
    cast(null as text) as concurrency_key, cast(null as timestamptz) as run_at, cast(null as bigint) as delay_ms,
    cast(null as text) as key_mode, cast(null as timestamptz) as key_expires_at, false as due_at_commit,
    cast(null as timestamptz) as placed_at, cast(null as uuid) as place_id, cast(null as uuid) as after_id,
    cast(0 as bigint) as fence
) as defaults
cross join lateral (
  select
    id, queue, type, priority, concurrency_key, placed_at, place_id, after_id, fence, at, due_at_commit,
    case
      when key_mode in ('debounce', 'debounce-slot') then key_expires_at
      else coalesce(run_at, coalesce(placed_at, at) + coalesce(delay_ms, 0) * interval '1 millisecond')
    end as run_at
  from new_run
) as given
  ;
  insert into ${schema}.job_failure (job_id, failure_job_id)
  values (of_job, new_id)
  on conflict (job_id) do update set failure_job_id = excluded.failure_job_id;
  return new_id;
end
$$;

create or replace function ${schema}.check_each_waiter(waiters ${schema}.job_waiter[], moment timestamptz, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language plpgsql
as $$
declare
  waiter ${schema}.job_waiter;
  deadline timestamptz;
  links integer;
begin
  foreach waiter in array waiters loop
    id := waiter.job_id;
    verdict := 'finished';
    wake_queue := null;
    links := 0;
    select job.queue, job.type, cast(job.options ->> 'deadline' as timestamptz) into queue, type, deadline
    from ${schema}.job
    where job.id = waiter.job_id;
    if max_links = 0 then
      verdict := 'reading';
    elsif not found then
      links := ${schema}.remove_waiter(waiter.job_id, moment, max_links);
    elsif (select after_id = job_id from ${schema}.job_run where job_id = waiter.job_id) then
      select * into links, verdict, wake_queue from ${schema}.check_waiter(waiter, deadline, moment, max_links);
    else
      update ${schema}.job_waiter set watched_id = null, check_at = null, order_key = null where job_id = waiter.job_id;
    end if;
    return next;
    max_links := max_links - links;
  end loop;
end
$$;

create or replace function ${schema}.check_waiter(
  waiter ${schema}.job_waiter, deadline timestamptz, moment timestamptz, max_links integer,
  out links integer, out verdict text, out wake_queue text
)
language plpgsql
as $$
declare
  seen record := ${schema}.read_links(waiter.job_id, waiter.checked, max_links);
  live_id uuid := seen.live_id;
  watch record;
  own_order_key bigint := (
    select ${schema}.order_key(queue, concurrency_key) from ${schema}.job where id = waiter.job_id
  );
  watched_job uuid := waiter.job_id;
begin
  links := seen.links;
  if live_id is null and links < max_links then
    live_id := ${schema}.reread_failed_links(waiter.job_id);
  end if;
  if deadline <= moment then
    verdict := ${schema}.decide_waiter(waiter.job_id, true, moment);
  elsif live_id is not null then
    watch := ${schema}.watch_job(live_id);
    verdict := case when watch.watching then 'watching' else 'locked' end;
    wake_queue := watch.wake_queue;
    watched_job := live_id;
  elsif links = max_links then
    verdict := 'reading';
  else
    watched_job := coalesce(${schema}.earlier_waiter(waiter.job_id, own_order_key), waiter.job_id);
    verdict := case
      when watched_job = waiter.job_id then ${schema}.decide_waiter(waiter.job_id, false, moment)
      else 'locked'
    end;
  end if;
  if verdict = 'locked' then
    insert into ${schema}.link_notice (job_id, locked) values (watched_job, true) on conflict do nothing;
  end if;
  update ${schema}.job_waiter
  set checked = seen.checked,
      released = verdict = 'released',
      watched_id = case when verdict in ('watching', 'locked') then watched_job end,
      blocked = verdict = 'locked' and watched_job is distinct from live_id,
      order_key = case when verdict in ('watching', 'locked', 'reading') then own_order_key end,
      check_at = case
        when verdict = 'reading' then moment
        when verdict in ('watching', 'locked') and deadline > moment then deadline
      end
  where job_id = waiter.job_id;
end
$$;

create or replace function ${schema}.check_waiters(since timestamptz, max_waiters integer, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language plpgsql
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  moment timestamptz;
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse links of ${schema}', 0));
  moment := ${schema}.clock();
  perform ${schema}.take_link_notices(since, moment, max_links);
  return query
  select * from ${schema}.check_each_waiter(array(
    select waiter from ${schema}.job_waiter as waiter where waiter.check_at between since and moment
    order by waiter.check_at, waiter.job_id limit max_waiters for update skip locked
  ), moment, max_links);
end
$$;

create or replace function ${schema}.check_watchers(ended uuid[], max_waiters integer, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language plpgsql
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse links of ${schema}', 0));
  return query
  select * from ${schema}.check_each_waiter(array(
    select watcher.waiter
    from unnest(ended) as given (job_id)
    cross join lateral (
      select waiter from ${schema}.job_waiter as waiter where waiter.watched_id = given.job_id
      order by waiter.job_id limit max_waiters for update skip locked
    ) as watcher
    limit max_waiters
  ), ${schema}.clock(), max_links);
end
$$;

create or replace function ${schema}.decide_waiter(of_waiter uuid, overdue boolean, moment timestamptz) returns text
language plpgsql
as $$
declare
  own_key text;
  cause record;
  joined_at timestamptz := moment;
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
  select ${schema}.stand_in(job_id) as job_id, ended, ${schema}.link_verdict(kind, ended) as verdict into cause
  from ${schema}.job_link
  where waiter_id = of_waiter and ended is not null and ${schema}.link_verdict(kind, ended) is not null
  order by ${schema}.link_verdict(kind, ended) desc, place
  limit 1;
  if cause.verdict = 'cancelled' then
    perform ${schema}.end_waiter(of_waiter, 'cancelled', jsonb_build_object(
      'by', 'workhorse', 'reason', format('Prerequisite %s was cancelled', cause.job_id)
    ), moment);
    return 'cancelled';
  elsif found then
    perform ${schema}.end_waiter(of_waiter, 'failed', jsonb_build_object(
      'type', 'prerequisite-failed', 'message', coalesce(
        (
          select error ->> 'message'
          from ${schema}.job_outcome
          where job_id = cause.job_id and error_type = 'prerequisite-failed'
        ),
        format(case cause.ended
          when 'failed' then 'Prerequisite %s failed; retry it to retry this job too. '
            || 'If another job has taken over, retry its direct dependents'
          else 'Prerequisite %s was removed; enqueue it and its dependents again'
        end, cause.job_id)
      )
    ), moment);
    return 'failed';
  end if;
  if own_key is not null then
    select greatest(job.created_at, (
      select max((select finished_at from ${schema}.job_outcome where job_id = target.id))
      from ${schema}.job_link
      cross join lateral ${schema}.link_target(job_link.job_id) as target
      where job_link.waiter_id = of_waiter
    ))
    into joined_at
    from ${schema}.job
    where job.id = of_waiter;
  end if;
  with releasing as (
    select moment as at, own_key as concurrency_key
  )
update ${schema}.job_run
set state = case when job_run.run_at > releasing.at then 'scheduled' else 'ready' end,
    after_id = null,
    concurrency_key = releasing.concurrency_key
,
      run_at = greatest(job_run.run_at, joined_at),
      placed_at = joined_at
  from releasing
  where job_run.job_id = of_waiter;
  if own_key is not null then
    update ${schema}.job set due_at = greatest(${schema}.first_due_at(job), joined_at) where id = of_waiter;
  end if;
  return 'released';
end
$$;

create or replace function ${schema}.earlier_waiter(of_waiter uuid, of_order_key bigint) returns uuid
language plpgsql stable strict
as $$
begin
  return (
    select earlier.job_id
    from ${schema}.job_waiter as earlier
    where earlier.order_key = of_order_key
      and earlier.job_id < of_waiter
      and (earlier.blocked or (select true from ${schema}.job_run where job_id = earlier.watched_id) is null)
      and (select after_id = job_id from ${schema}.job_run where job_id = earlier.job_id)
    order by earlier.job_id
    limit 1
  );
end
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
    given.parent_id, given.newer_id, given.in_history,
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

create or replace function ${schema}.failed_until(job_type text, at timestamptz) returns timestamptz
language sql stable
as $$
select at + pg_catalog.make_interval(secs => cast(worker.failed_retention_ms ->> job_type as bigint) / 1000.0)
from ${schema}.worker
where job_type = any (worker.types)
order by worker.started_at desc
limit 1
$$;

create or replace function ${schema}.is_locked(of_job uuid) returns boolean
language plpgsql
as $$
begin
  perform from ${schema}.job where id = of_job for no key update skip locked;
  if not found then
    return exists (select from ${schema}.job where id = of_job);
  end if;
  perform from ${schema}.job_run where job_id = of_job for no key update skip locked;
  return not found and exists (select from ${schema}.job_run where job_id = of_job);
end
$$;

create or replace function ${schema}.link_verdict(kind text, ended text) returns text
language sql immutable
as $$
  select case
    when kind <> 'after' or ended is null then null
    when ended = 'cancelled' then 'cancelled'
    else 'failed'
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

create or replace function ${schema}.order_key(of_queue text, of_key text) returns bigint
language sql immutable
as $$
select pg_catalog.hashtextextended(of_key, pg_catalog.hashtextextended(of_queue, 0))
$$;

create or replace function ${schema}.take_link_notices(since timestamptz, moment timestamptz, max_rows integer) returns void
language plpgsql
as $$
declare
  notice record;
  woken integer;
begin
  for notice in
    select id, job_id from ${schema}.link_notice
    where noted_at >= since and case when locked then not ${schema}.is_locked(job_id) else true end
    order by noted_at, id limit max_rows
  loop
    update ${schema}.job_waiter
    set watched_id = null, check_at = moment
    where job_id = any (array(
      select job_id from ${schema}.job_waiter where watched_id = notice.job_id
      order by job_id limit max_rows for update skip locked
    ));
    get diagnostics woken = row_count;
    delete from ${schema}.link_notice
    where id = notice.id and not exists (select from ${schema}.job_waiter where watched_id = notice.job_id);
    max_rows := max_rows - woken;
    exit when max_rows = 0;
  end loop;
end
$$;

create or replace function ${schema}.bulk_action_applies(kind text, of_job uuid, new_run_at timestamptz) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
declare
  run ${schema}.job_run;
begin
  if kind in ('retry', 'redrive', 'dismiss') then
    return (select state = 'failed' and not dismissed from ${schema}.job_outcome where job_id = of_job) is true
      and ${schema}.successor(of_job) is null
      and (kind = 'dismiss' or ${schema}.recovery_obstacle(of_job, true) is null)
      and (kind <> 'retry' or ${schema}.child_obstacle(of_job, of_job, false) is null);
  elsif kind = 'erase' then
    return (select options -> 'erased' is null from ${schema}.job where id = of_job) is true;
  end if;
  select * into run from ${schema}.job_run where job_id = of_job;
  if not found then
    return false;
  elsif kind = 'cancel' then
    return true;
  elsif kind = 'purge' then
    return run.state <> 'running' or run.ahead;
  elsif kind = 'run-now' then
    return (run.state = 'scheduled' and run.after_id is null)
      or (run.after_id = run.job_id and run.schedule is null and run.run_at > ${schema}.clock()) is true;
  end if;
  return run.state in ('scheduled', 'ready') and run.after_id is null and run.schedule is null and (
    select coalesce(job.key_mode, '') not like '%debounce%'
      and job.newer_id is null
      and coalesce(cast(job.options ->> 'deadline' as timestamptz) > new_run_at, true)
    from ${schema}.job
    where job.id = of_job
  );
end
$$;

create or replace function ${schema}.blocks_parent(of_job uuid, parent_error jsonb default null) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
begin
  return exists (
    select
    from (select id, parent_id, child_name from ${schema}.job where id = of_job offset 0) as job
    join ${schema}.job_outcome as child on child.job_id = job.id
    join ${schema}.job_outcome as parent on parent.job_id = job.parent_id
    where concat(child.state) = 'failed'
      and concat(parent.state) = 'failed'
      and (
        ${schema}.failed_at_child(coalesce(parent_error, parent.error))
        or (select true from ${schema}.job_wait where job_id = job.parent_id and name = job.child_name)
      )
      and not ${schema}.wait_was_caught(
        job.parent_id, coalesce(parent_error, parent.error), job.child_name, child.finished_at
      )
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
  select
    error, error_type, dismissed, ${schema}.failure_state(of_job) as failure_state,
    (select true from ${schema}.checkpoint where job_id = of_job limit 1) as has_steps
  into outcome
  from ${schema}.job_outcome
  where job_id = of_job and concat(state) = 'failed';
  with_dismissed := with_dismissed or (of_job = named_job and outcome.dismissed);
  if outcome.error_type = 'erased' then
    return 'child-lost';
  elsif outcome.failure_state is not null then
    return outcome.failure_state;
  elsif outcome.dismissed and not with_dismissed then
    return 'child-dismissed';
  elsif outcome.has_steps is null then
    return null;
  end if;
  if exists (
    select
    from ${schema}.fatal_children(outcome.error) as fatal (name)
    join ${schema}.checkpoint on checkpoint.job_id = of_job and checkpoint.name = fatal.name
    where (select true from ${schema}.job where id = checkpoint.child_id) is null
      or (
        select state = 'cancelled' or error_type = 'erased'
        from ${schema}.job_outcome
        where job_id = checkpoint.child_id
      )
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
        and (
          select dismissed or ${schema}.failed_at_child(error)
            or (state = 'failed' and ${schema}.failure_state(job_id) is not null)
          from ${schema}.job_outcome
          where job_id = job.id
        )
      offset 0
    ) as child
    where child.obstacle is not null
    limit 1
  );
end
$$;

create or replace function ${schema}.is_abandoned(of_job uuid) returns boolean
language plpgsql stable strict
set enable_seqscan = off
as $$
begin
  return coalesce((
    select case
      when job.abandoned or parent.state in ('cancelled', 'superseded') then true
      when parent.state = 'succeeded' then false
      when (select cancel_request is not null from ${schema}.job_run where job_id = job.parent_id) then true
      when (select true from ${schema}.job_event where job_id = job.parent_id and concat(kind) = 'purged' limit 1)
        then true
      else ${schema}.is_abandoned(job.parent_id)
    end
    from ${schema}.job
    left join ${schema}.job_outcome as parent on parent.job_id = job.parent_id
    where job.id = of_job
      and job.cancel_with_parent
  ), false);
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
  of_failure text := ${schema}.failure_obstacle(of_job);
begin
  if (select options -> 'erased' is not null from ${schema}.job where id = of_job) then
    return 'erased';
  elsif of_failure is not null then
    return of_failure;
  end if;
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

create or replace function ${schema}.replaced_by(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
begin
  if not exists (select from ${schema}.taken_over_by(of_job) where redrive) then
    return ${schema}.successor(of_job);
  end if;
  return (
    select coalesce(job.newer_id, ${schema}.successor(${schema}.served_parent(job.parent_id, job.redrive_of)))
    from ${schema}.job
    where job.id = of_job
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
    where job.id = of_job and num_nulls(job.newer_id) = 0 and job.parent_id is null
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

create or replace function ${schema}.check_waiters(max_waiters integer, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language sql
as $$
  select * from ${schema}.check_waiters(cast('-infinity' as timestamptz), max_waiters, max_links)
$$;
