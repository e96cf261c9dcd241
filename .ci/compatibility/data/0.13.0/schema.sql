SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA workhorse;
CREATE TYPE workhorse.capacity AS (
	jobs integer,
	rate_free_at timestamp with time zone
);
CREATE TYPE workhorse.key_claim AS (
	queue text,
	types text[],
	max_jobs integer,
	max_running integer,
	max_starts integer,
	span_ms bigint,
	ordered boolean
);
CREATE DOMAIN workhorse.run_state AS text
	CONSTRAINT run_state_ck CHECK ((VALUE = ANY (ARRAY['scheduled'::text, 'ready'::text, 'running'::text, 'waiting'::text])));
CREATE TYPE workhorse.turn AS (
	first_key text,
	rank integer,
	round integer,
	key text
);
CREATE FUNCTION workhorse.all_links_of(of_waiter uuid) RETURNS TABLE(job_id uuid, state text)
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_nestloop TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_sort TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET work_mem TO '16MB'
    AS $$
#variable_conflict use_column
declare
  ids uuid[] := array(select job_id from workhorse.job_link where waiter_id = of_waiter);
begin
  return query
  with job_link as (
    select
      link.*, coalesce(outcome.state, cast(run.state as text)) as state,
      case outcome.state
        when 'superseded' then true
        when 'failed' then (select true from workhorse.taken_over_by(link.job_id) limit 1)
      end as leads_on
    from (select job_id, place, ended from workhorse.job_link where waiter_id = of_waiter offset 0) as link
    left join (select job_id, state from workhorse.job_run where job_id = any (ids)) as run using (job_id)
    left join (select job_id, state from workhorse.job_outcome where job_id = any (ids)) as outcome using (job_id)
    offset 0
  )
  select
    case when leads_on then (select id from workhorse.link_target(job_link.job_id)) else job_link.job_id end,
    coalesce(
      case when leads_on then (select state from workhorse.link_target(job_link.job_id)) else job_link.state end,
job_link.ended,
case
  when job_link.place <= (select checked from workhorse.job_waiter where job_id = of_waiter) then 'succeeded'
  else 'removed'
end
    )
  from job_link;
end
$$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE workhorse.lingering_handler (
    job_id uuid NOT NULL,
    fence bigint NOT NULL,
    worker uuid NOT NULL,
    queue text NOT NULL,
    type text NOT NULL,
    concurrency_key text,
    key_hash bytea,
    schedule text,
    cause text NOT NULL,
    since timestamp with time zone NOT NULL
);
COMMENT ON TABLE workhorse.lingering_handler IS 'Handlers that have not returned although their attempt is over. They count for limits while their node is live.';
COMMENT ON COLUMN workhorse.lingering_handler.key_hash IS 'The key that the job held, or has passed to the job behind it.';
COMMENT ON COLUMN workhorse.lingering_handler.schedule IS 'The recurring job that the job is an occurrence of.';
COMMENT ON COLUMN workhorse.lingering_handler.cause IS 'Why the attempt is over: superseded, timed-out, stopped, erased or lease-lost; released once it no longer counts.';
CREATE FUNCTION workhorse.as_lingering(of_job uuid, cause text, since timestamp with time zone) RETURNS SETOF workhorse.lingering_handler
    LANGUAGE sql STABLE
    AS $$
select
  job_run.job_id, job_run.fence, job_run.worker, job_run.queue, job_run.type, job_run.concurrency_key,
  (select job.key_hash from workhorse.job where job.id = coalesce(job_run.next_id, of_job)),
  (select job.occurrence ->> 'name' from workhorse.job where job.id = of_job),
  cause, since
from workhorse.job_run
where job_run.job_id = of_job
  and job_run.worker is not null
limit 1
$$;
CREATE FUNCTION workhorse.attempt_mark(of_job uuid, of_fence bigint) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
select pg_catalog.uuid_hash_extended(of_job, of_fence)
$$;
CREATE FUNCTION workhorse.attempts_before_progress(of_job uuid) RETURNS integer
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
declare
  progress bigint := greatest(
    (select max(fence) from workhorse.checkpoint where job_id = of_job and failure_of is null),
    (select max(fence) from workhorse.job_wait where job_id = of_job)
  );
begin
  if progress is null then
    return 0;
  end if;
  return coalesce(
    (
      select attempt
      from workhorse.job_event
      where job_id = of_job
        and (
          kind = 'retried'
          or (
            kind in ('attempt-failed', 'lease-expired')
            and details -> 'uncounted' is null
            and coalesce(cast(details ->> 'fence' as bigint), extract(epoch from at) * 1000000) < progress
          )
        )
      order by id desc
      limit 1
    ),
    0
  );
end
$$;
CREATE FUNCTION workhorse.began_uncounted(of_job uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
begin
  return exists (
    select
    from workhorse.job_event
    where job_event.job_id = of_job
      and case job_event.kind
        when 'postponed' then true
        when 'attempt-released' then job_event.details -> 'unbegun' is null
        when 'retried' then job_event.details ->> 'startedAt' is not null
      end
  );
end
$$;
CREATE FUNCTION workhorse.blocks_parent(of_job uuid, parent_error jsonb DEFAULT NULL::jsonb) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$
begin
  return exists (
    select
    from (select id, parent_id, child_name from workhorse.job where id = of_job offset 0) as job
    join workhorse.job_outcome as child on child.job_id = job.id
    join workhorse.job_outcome as parent on parent.job_id = job.parent_id
    where concat(child.state) = 'failed'
      and concat(parent.state) = 'failed'
      and (
        workhorse.failed_at_child(coalesce(parent_error, parent.error))
        or (select true from workhorse.job_wait where job_id = job.parent_id and name = job.child_name)
      )
      and not workhorse.wait_was_caught(
        job.parent_id, coalesce(parent_error, parent.error), job.child_name, child.finished_at
      )
  );
end
$$;
CREATE FUNCTION workhorse.bridge_successors(removing uuid[]) RETURNS uuid[]
    LANGUAGE plpgsql STRICT
    AS $$
declare
  low uuid := (select id from unnest(removing) as given (id) order by id limit 1);
  high uuid := (select id from unnest(removing) as given (id) order by id desc limit 1);
  any_newer boolean := (select true from workhorse.job where newer_id between low and high order by newer_id limit 1);
  any_redrive boolean := workhorse.may_involve_redrives(removing);
  successor record;
  earlier uuid[];
begin
  for successor in
    select distinct given.id, target.id as target_id, target.state
    from unnest(removing) as given (id)
    cross join lateral (
      select job.redrive_of as id
      from workhorse.job
      where any_redrive and job.id = given.id and job.redrive_of is not null
      union all
      select job.id from workhorse.job where any_newer and job.newer_id = given.id and job.parent_id is null
      offset 0
    ) as before
    cross join lateral (select * from workhorse.link_target(given.id) offset 0) as target
    where (any_redrive or any_newer) and case when (before.id in (select unnest(removing))) is not true then
      (select state in ('failed', 'superseded') from workhorse.job_outcome where job_id = before.id)
    end
  loop
    continue when successor.state is distinct from 'succeeded' and successor.target_id = successor.id;
    earlier := array(select unnest(workhorse.stands_for(successor.id)) except select unnest(removing));
    if exists (
      select
      from unnest(earlier) as given (id)
      where case
        when (select true from workhorse.job_outcome where job_id = given.id) is null then false
        when (select true from workhorse.job where job.id = given.id for no key update skip locked) is null then true
        else (select true from workhorse.job_outcome where job_id = given.id for no key update skip locked) is null
      end
    ) then
      removing := array(select unnest(removing) except select unnest(workhorse.stands_for(successor.target_id)));
    elsif successor.state = 'succeeded' then
      update workhorse.job_outcome set successor_succeeded = true where job_id = any (earlier);
    else
      update workhorse.job set newer_id = successor.target_id where id = any (earlier) and newer_id = successor.id;
    end if;
  end loop;
  return removing;
end
$$;
CREATE FUNCTION workhorse.bulk_action_applies(kind text, of_job uuid, new_run_at timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$
declare
  run workhorse.job_run;
begin
  if kind in ('retry', 'redrive', 'dismiss') then
    return (select state = 'failed' and not dismissed from workhorse.job_outcome where job_id = of_job) is true
      and workhorse.successor(of_job) is null
      and (kind = 'dismiss' or workhorse.recovery_obstacle(of_job, true) is null)
      and (kind <> 'retry' or workhorse.child_obstacle(of_job, of_job, false) is null);
  elsif kind = 'erase' then
    return coalesce(
      (select options -> 'erased' is null from workhorse.job where id = of_job),
      (select name <> 'workhorse.signal/erased' from workhorse.event where id = of_job),
      false
    );
  end if;
  select * into run from workhorse.job_run where job_id = of_job;
  if not found then
    return false;
  elsif kind in ('cancel', 'change-priority', 'move') then
    return true;
  elsif kind = 'purge' then
    return run.state <> 'running' or run.ahead;
  elsif kind = 'abort' then
    return run.state = 'running' and run.started_at <= new_run_at and (
      not run.ahead
      or (
        run.lease_until < workhorse.clock()
        and (select worker.alive_until > workhorse.clock() from workhorse.worker where worker.id = run.worker) is true
      )
    );
  elsif kind = 'run-now' then
    return (run.state = 'scheduled' and run.after_id is null)
      or (run.after_id = run.job_id and run.schedule is null and run.run_at > workhorse.clock()) is true;
  end if;
  return run.state in ('scheduled', 'ready') and run.after_id is null and run.schedule is null and (
    select coalesce(job.key_mode, '') not like '%debounce%'
      and job.newer_id is null
      and coalesce(cast(job.options ->> 'deadline' as timestamptz) > new_run_at, true)
    from workhorse.job
    where job.id = of_job
  );
end
$$;
CREATE FUNCTION workhorse.cancelled_until(job_type text, at timestamp with time zone) RETURNS timestamp with time zone
    LANGUAGE sql STABLE
    AS $$
select at + pg_catalog.make_interval(secs => cast(handler.ms as bigint) / 1000.0)
from (
  select worker.cancelled_retention_ms ->> job_type as ms, worker.started_at
  from workhorse.worker
  where job_type = any (worker.types)
  union all
  select declaration.value ->> 'cancelled', '-infinity'
  from workhorse.declaration
  where declaration.kind = 'handler-retention' and declaration.name = job_type
) as handler
order by handler.started_at desc
limit 1
$$;
CREATE TABLE workhorse.job_waiter (
    job_id uuid NOT NULL,
    checked integer DEFAULT 0 NOT NULL,
    released boolean DEFAULT false NOT NULL,
    watched_id uuid,
    check_at timestamp with time zone,
    order_key bigint,
    blocked boolean DEFAULT false NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000');
COMMENT ON TABLE workhorse.job_waiter IS 'Dependent jobs and the callbacks of groups.';
COMMENT ON COLUMN workhorse.job_waiter.order_key IS 'Identifies its queue and concurrency key while it is held.';
COMMENT ON COLUMN workhorse.job_waiter.blocked IS 'Whether only a lock or an earlier waiter of its key holds it back.';
CREATE FUNCTION workhorse.check_each_waiter(waiters workhorse.job_waiter[], moment timestamp with time zone, max_links integer) RETURNS TABLE(id uuid, queue text, type text, verdict text, wake_queue text)
    LANGUAGE plpgsql
    AS $$
declare
  waiter workhorse.job_waiter;
  deadline timestamptz;
  links integer;
begin
  foreach waiter in array waiters loop
    id := waiter.job_id;
    verdict := 'finished';
    wake_queue := null;
    links := 0;
    select job.queue, job.type, cast(job.options ->> 'deadline' as timestamptz) into queue, type, deadline
    from workhorse.job
    where job.id = waiter.job_id;
    if max_links = 0 then
      verdict := 'reading';
    elsif not found then
      links := workhorse.remove_waiter(waiter.job_id, moment, max_links);
    elsif (select after_id = job_id from workhorse.job_run where job_id = waiter.job_id) then
      select * into links, verdict, wake_queue from workhorse.check_waiter(waiter, deadline, moment, max_links);
    else
      update workhorse.job_waiter set watched_id = null, check_at = null, order_key = null where job_id = waiter.job_id;
    end if;
    return next;
    max_links := max_links - links;
  end loop;
end
$$;
CREATE FUNCTION workhorse.check_snapshot(recovered uuid[]) RETURNS boolean
    LANGUAGE plpgsql STRICT
    AS $$
begin
  if current_setting('transaction_isolation') in ('read committed', 'read uncommitted') then
    return true;
  end if;
  begin
    perform
    from unnest(recovered) as given (id)
    cross join lateral (
      select
      from workhorse.job_run
      where job_run.job_id = (select parent_id from workhorse.job where job.id = given.id)
      for key share skip locked
    ) as parent;
    perform
    from unnest(recovered) as given (id)
    cross join lateral workhorse.links_to(given.id) as link
    cross join lateral (
      select
      from workhorse.job_run
      where job_run.job_id = link.waiter_id and concat(job_run.state) = 'waiting' and link.kind <> 'after'
      for no key update skip locked
    ) as waiter;
    raise sqlstate 'WH001';
  exception when sqlstate 'WH001' then
    return true;
  end;
end
$$;
CREATE FUNCTION workhorse.check_waiter(waiter workhorse.job_waiter, deadline timestamp with time zone, moment timestamp with time zone, max_links integer, OUT links integer, OUT verdict text, OUT wake_queue text) RETURNS record
    LANGUAGE plpgsql
    AS $$
declare
  seen record := workhorse.read_links(waiter.job_id, waiter.checked, max_links);
  live_id uuid := seen.live_id;
  watch record;
  own_order_key bigint := (
    select workhorse.order_key(queue, concurrency_key) from workhorse.job where id = waiter.job_id
  );
  watched_job uuid := waiter.job_id;
begin
  links := seen.links;
  if live_id is null and links < max_links then
    live_id := workhorse.reread_failed_links(waiter.job_id);
  end if;
  if deadline <= moment then
    verdict := workhorse.decide_waiter(waiter.job_id, true, moment);
  elsif live_id is not null then
    watch := workhorse.watch_job(live_id);
    verdict := case when watch.watching then 'watching' else 'locked' end;
    wake_queue := watch.wake_queue;
    watched_job := live_id;
  elsif links = max_links then
    verdict := 'reading';
  else
    watched_job := coalesce(workhorse.earlier_waiter(waiter.job_id, own_order_key), waiter.job_id);
    verdict := case
      when watched_job = waiter.job_id then workhorse.decide_waiter(waiter.job_id, false, moment)
      else 'locked'
    end;
  end if;
  if verdict = 'locked' then
    insert into workhorse.link_notice (job_id, locked) values (watched_job, true) on conflict do nothing;
  end if;
  update workhorse.job_waiter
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
CREATE FUNCTION workhorse.check_waiters(since timestamp with time zone, max_waiters integer, max_links integer) RETURNS TABLE(id uuid, queue text, type text, verdict text, wake_queue text)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  moment timestamptz;
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse links of workhorse', 0));
  moment := workhorse.clock();
  perform workhorse.take_link_notices(since, moment, max_links);
  return query
  select * from workhorse.check_each_waiter(array(
    select waiter from workhorse.job_waiter as waiter where waiter.check_at between since and moment
    order by waiter.check_at, waiter.job_id limit max_waiters for update skip locked
  ), moment, max_links);
end
$$;
CREATE FUNCTION workhorse.check_watchers(ended uuid[], max_waiters integer, max_links integer) RETURNS TABLE(id uuid, queue text, type text, verdict text, wake_queue text)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse links of workhorse', 0));
  return query
  select * from workhorse.check_each_waiter(array(
    select watcher.waiter
    from unnest(ended) as given (job_id)
    cross join lateral (
      select waiter from workhorse.job_waiter as waiter where waiter.watched_id = given.job_id
      order by waiter.job_id limit max_waiters for update skip locked
    ) as watcher
    limit max_waiters
  ), workhorse.clock(), max_links);
end
$$;
CREATE FUNCTION workhorse.child_obstacle(of_job uuid, named_job uuid, with_dismissed boolean) RETURNS text
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
declare
  outcome record;
begin
  select
    error, error_type, dismissed, workhorse.failure_state(of_job) as failure_state,
    (select true from workhorse.checkpoint where job_id = of_job limit 1) as has_steps
  into outcome
  from workhorse.job_outcome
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
    from workhorse.fatal_children(outcome.error) as fatal (name)
    join workhorse.checkpoint on checkpoint.job_id = of_job and checkpoint.name = fatal.name
    where (select true from workhorse.job where id = checkpoint.child_id) is null
      or (
        select state = 'cancelled' or error_type = 'erased'
        from workhorse.job_outcome
        where job_id = checkpoint.child_id
      )
      or (select true from workhorse.job_event where job_id = checkpoint.child_id and kind = 'redriven' limit 1)
  ) then
    return 'child-lost';
  end if;
  return (
    select child.obstacle
    from (
      select case
        when workhorse.blocks_parent(job.id) and workhorse.successor(job.id) is null
        then workhorse.child_obstacle(job.id, named_job, with_dismissed)
      end as obstacle
      from workhorse.job
      where job.parent_id = of_job
        and (
          select dismissed or workhorse.failed_at_child(error)
            or (state = 'failed' and workhorse.failure_state(job_id) is not null)
          from workhorse.job_outcome
          where job_id = job.id
        )
      offset 0
    ) as child
    where child.obstacle is not null
    limit 1
  );
end
$$;
CREATE FUNCTION workhorse.clock() RETURNS timestamp with time zone
    LANGUAGE sql
    AS $$select pg_catalog.clock_timestamp()$$;
CREATE FUNCTION workhorse.copy_grants(new_table text) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
  granted record;
begin
  for granted in
    with acl as (
      select entry.grantee, entry.privilege_type
      from pg_class, aclexplode(coalesce(relacl, acldefault('r', relowner))) as entry
      where pg_class.oid = to_regclass('workhorse.job_run')
    )
    select privilege_type, case grantee when 0 then 'public' else quote_ident(pg_get_userbyid(grantee)) end as role
    from acl
    where privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
      and grantee in (select grantee from acl where privilege_type = 'INSERT')
  loop
    execute format('grant %s on workhorse.%I to %s', granted.privilege_type, new_table, granted.role);
  end loop;
end
$$;
CREATE FUNCTION workhorse.count_dead_attempts(at_least integer) RETURNS bigint
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  running_index oid := to_regclass(format('%I.job_run_running_idx', 'workhorse'));
  read_before bigint;
  live bigint;
  dead bigint;
begin
  for scan in 1..2 loop
    read_before := pg_stat_get_xact_tuples_returned(running_index);
    select count(job_run.lease_until) into live from workhorse.job_run where job_run.state = 'running';
    dead := coalesce(pg_stat_get_xact_tuples_returned(running_index) - read_before - live, 0);
    if dead < at_least then
      return 0;
    end if;
  end loop;
  return dead;
end
$$;
CREATE FUNCTION workhorse.count_dead_parked(of_queues text[], at_least integer) RETURNS bigint
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  ready_index oid := to_regclass(format('%I.job_run_ready_idx', 'workhorse'));
  read_before bigint;
  live bigint;
  dead bigint;
begin
  for scan in 1..2 loop
    read_before := pg_stat_get_xact_tuples_returned(ready_index);
    select count(*) into live
    from unnest(of_queues) as given (queue)
    cross join lateral (select queue from workhorse.part_pause where part_pause.queue = given.queue limit 1) as paused
    cross join workhorse.unparked_jobs(paused.queue, 10);
    dead := coalesce(pg_stat_get_xact_tuples_returned(ready_index) - read_before - live, 0);
    if dead < at_least then
      return 0;
    end if;
  end loop;
  return dead;
end
$$;
CREATE FUNCTION workhorse.count_ready(of_queue text, max_jobs integer) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
declare
  jobs integer;
  any_parked boolean;
begin
  select count(*), bool_or(-ready.priority > workhorse.last_claimed_rank()) into jobs, any_parked
  from (
    select job_run.priority from workhorse.job_run where job_run.queue = of_queue and job_run.state = 'ready'
    limit max_jobs
  ) as ready;
  if any_parked then
    select count(*) into jobs from (select from workhorse.unparked_jobs(of_queue, max_jobs) limit max_jobs) as ready;
  end if;
  return jobs;
end
$$;
CREATE FUNCTION workhorse.count_starts(of_queue text, keys text[], starts integer, period_ms bigint, starts_per_key integer, period_per_key_ms bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
declare
  moment timestamptz := workhorse.clock();
begin
  if starts is not null and cardinality(keys) > 0 then
    insert into workhorse.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
    select
      of_queue, '', greatest(moment, last.at), coalesce(last.total, 0), cardinality(keys),
      moment + period_ms * interval '1 millisecond'
    from (select) as always
    left join workhorse.last_start(of_queue, '') as last on true;
  end if;
  if period_per_key_ms is not null and cardinality(keys) > 0 then
    perform workhorse.log_starts(of_queue, keys, period_per_key_ms);
  end if;
end
$$;
CREATE FUNCTION workhorse.count_unpaused_jobs(max_jobs bigint) RETURNS TABLE(queue text, type text, jobs bigint)
    LANGUAGE sql ROWS 10
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$
with recursive head (of_queue, row_no) as (
  select cast('' as text), 0
  union all
  select next.queue, head.row_no + 1
  from head
  cross join lateral (
    select job_run.queue
    from workhorse.job_run
    where job_run.state = 'ready' and job_run.queue > head.of_queue
    order by job_run.queue
    limit 1
  ) as next
  where head.row_no < 1000
)
select scanned.queue, scanned.type, count(*)
from (
  select run.queue, run.type
  from head
  cross join lateral (
with recursive parked (keyless, rank) as (
  select keyless, workhorse.last_claimed_rank() from (values (false), (true)) as kind (keyless)
  union all
  select parked.keyless, next.rank
  from parked
  cross join lateral (
    select -job_run.priority as rank
    from workhorse.job_run
    where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = parked.keyless
      and -job_run.priority > parked.rank
    order by -job_run.priority
    limit 1
  ) as next
),
claimed (keyless, first_rank, last_rank) as materialized (
  select keyless, rank, rank
  from parked
  where rank > workhorse.last_claimed_rank()
    and rank not in (
      select rank from workhorse.part_pause where queue = of_queue and until > (select workhorse.clock())
    )
  union all
  select keyless, cast(-32768 as smallint), rank from parked where rank = workhorse.last_claimed_rank()
)
select of_queue as queue, ready.*
from claimed
cross join lateral (
  select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
  from workhorse.job_run
  where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = claimed.keyless
    and -job_run.priority between claimed.first_rank and claimed.last_rank
  order by -job_run.priority, job_run.run_at, job_run.job_id
) as ready
limit max_jobs
  ) as run
  where not
(
  (run.queue, run.type) in (
    select queue, type from workhorse.part_pause where concurrency_key = '' and until > (select workhorse.clock())
  )
  or (run.queue, coalesce(run.concurrency_key, '')) in (
    select queue, concurrency_key from workhorse.part_pause where type = '' and until > (select workhorse.clock())
  )
  or (run.queue, run.type, coalesce(run.concurrency_key, '')) in (
    select queue, type, concurrency_key
    from workhorse.part_pause
    where type <> '' and concurrency_key <> '' and until > (select workhorse.clock())
  )
)
  limit max_jobs
) as scanned
group by scanned.queue, scanned.type
$$;
CREATE FUNCTION workhorse.current_error(of_job uuid) RETURNS TABLE(error jsonb)
    LANGUAGE sql STABLE
    AS $$
  select job_outcome.error
  from workhorse.job_outcome
  where job_outcome.job_id = of_job
    and job_outcome.state in ('failed', 'superseded')
  union all
  select setback.error
  from (
    select not job_run.suspended and (job_run.attempt > 0 or job_run.fence > 0) as may_retry
    from workhorse.job_run
    where job_run.job_id = of_job
    limit 1
  ) as run
  cross join lateral (select * from workhorse.last_setback(of_job) where run.may_retry offset 0) as setback
$$;
CREATE FUNCTION workhorse.decide_waiter(of_waiter uuid, overdue boolean, moment timestamp with time zone) RETURNS text
    LANGUAGE plpgsql
    AS $$
declare
  own_key text;
  cause record;
  prerequisites uuid[];
  joined_at timestamptz := moment;
begin
  select concurrency_key into own_key from workhorse.job where id = of_waiter for no key update skip locked;
  if found then
    perform from workhorse.job_run where job_id = of_waiter for update skip locked;
  end if;
  if not found then
    return 'locked';
  end if;
  if overdue then
    perform workhorse.end_waiter(of_waiter, 'failed', jsonb_build_object(
      'type', 'deadline-passed', 'message', 'The deadline passed while the job waited for its prerequisites'
    ), moment);
    return 'failed';
  end if;
  select workhorse.stand_in(job_id) as job_id, ended, workhorse.link_verdict(kind, ended) as verdict into cause
  from workhorse.job_link
  where waiter_id = of_waiter and ended is not null and workhorse.link_verdict(kind, ended) is not null
  order by workhorse.link_verdict(kind, ended) desc, place
  limit 1;
  if cause.verdict = 'cancelled' then
    perform workhorse.end_waiter(of_waiter, 'cancelled', jsonb_build_object(
      'by', 'workhorse', 'reason', format('Prerequisite %s was cancelled', cause.job_id)
    ), moment);
    return 'cancelled';
  elsif found then
    prerequisites := array(
      select locked.id
      from workhorse.job_link
      cross join lateral workhorse.link_target(job_link.job_id) as target
      cross join lateral (
        select job.id
        from workhorse.job
        where job.id = target.id
          and job.xmin <> cast(pg_current_xact_id() as xid)
        for no key update skip locked
      ) as locked
      where waiter_id = of_waiter and ended is not null and kind = 'after' and target.state = 'failed'
    );
    update workhorse.job set retry_fence = retry_fence where id = any (prerequisites);
    perform workhorse.end_waiter(of_waiter, 'failed', jsonb_build_object(
      'type', 'prerequisite-failed', 'message', coalesce(
        (
          select error ->> 'message'
          from workhorse.job_outcome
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
      select max(coalesce(
        (select finished_at from workhorse.job_outcome where job_id = target.id),
        case when target.state in ('scheduled', 'ready', 'running', 'waiting') then workhorse.clock() end
      ))
      from workhorse.job_link
      cross join lateral workhorse.link_target(job_link.job_id) as target
      where job_link.waiter_id = of_waiter
    ))
    into joined_at
    from workhorse.job
    where job.id = of_waiter;
  end if;
  with releasing as (
    select moment as at, own_key as concurrency_key
  )
update workhorse.job_run
set state = case when job_run.run_at > releasing.at then 'scheduled' else 'ready' end,
    after_id = null,
    concurrency_key = releasing.concurrency_key
,
      run_at = greatest(job_run.run_at, joined_at),
      placed_at = joined_at
  from releasing
  where job_run.job_id = of_waiter;
  if own_key is not null then
    update workhorse.job set due_at = greatest(workhorse.first_due_at(job), joined_at) where id = of_waiter;
  end if;
  return 'released';
end
$$;
CREATE FUNCTION workhorse.earlier_waiter(of_waiter uuid, of_order_key bigint) RETURNS uuid
    LANGUAGE plpgsql STABLE STRICT
    AS $$
declare
  max_rows integer := 4;
  waiters workhorse.job_waiter[];
  by_key boolean := true;
  complete boolean;
  first_id uuid;
begin
  loop
    if by_key then
      waiters := array(
        select first.waiter
        from (
          select waiter from workhorse.job_waiter as waiter where waiter.order_key between of_order_key and of_order_key
          order by waiter.order_key, waiter.job_id limit max_rows
        ) as first
        where (first.waiter).job_id < of_waiter
      );
    else
      waiters := array(
        (
          select waiter
          from workhorse.job_waiter as waiter
          where waiter.order_key between of_order_key and of_order_key and (waiter.blocked or waiter.watched_id is null)
            and (select after_id = job_id from workhorse.job_run where job_id = waiter.job_id)
          order by waiter.order_key, waiter.job_id
          limit 1
        )
        union all
        select watcher.waiter
        from workhorse.link_notice as notice
        left join lateral (
          select waiter from workhorse.job_waiter as waiter
          where waiter.watched_id = notice.job_id and waiter.job_id < of_waiter
          order by waiter.watched_id, waiter.job_id limit max_rows
        ) as watcher on true
        limit max_rows
      );
    end if;
    complete := cardinality(waiters) < max_rows;
    if by_key or complete then
      select earlier.job_id into first_id
      from (
        select * from unnest(waiters) where order_key = of_order_key and job_id < of_waiter order by job_id offset 0
      ) as earlier
      where (earlier.blocked or (select true from workhorse.job_run where job_id = earlier.watched_id) is null)
        and (select after_id = job_id from workhorse.job_run where job_id = earlier.job_id)
      limit 1;
      if found or complete then
        return first_id;
      end if;
    end if;
    by_key := not by_key;
    max_rows := 2 * max_rows;
  end loop;
end
$$;
CREATE FUNCTION workhorse.emit(event text, payload jsonb, require_subscriber boolean DEFAULT true) RETURNS uuid
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$
declare
  bytes integer := octet_length(cast(payload as text));
  micros bigint := extract(epoch from clock_timestamp()) * 1000000;
  new_id uuid := lpad(to_hex(micros / 1000), 12, '0') || to_hex(7 * 4096 + mod(micros, 1000))
    || substr(cast(gen_random_uuid() as text), 19);
begin
  if event is null or event !~ '[^[:space:]]' or octet_length(event) > 256 then
    raise invalid_parameter_value using
      message = 'event must be a name of 1 to 256 bytes that is not blank',
      hint = 'Pass the name that @JobHandler(event = ...) subscribes to.';
  elsif starts_with(event, 'workhorse.signal/') then
    raise invalid_parameter_value using
      message = format('event must not have the reserved prefix %L, but is %L', 'workhorse.signal/', event),
      hint = 'Emit an event of your own, and send the signal from its handler.';
  elsif payload is null then
    raise invalid_parameter_value using
      message = format('payload of event %L must be JSON, but is SQL null', event),
      hint = 'Pass ''{}'' for an event without data.';
  elsif bytes > 1048576 then
    raise invalid_parameter_value using
      message = format('payload of event %L must be at most 1048576 bytes of JSON, but has %s', event, bytes),
      hint = 'Pass an id, and load the data in the handler.';
  elsif jsonb_path_exists(payload, 'strict $.**{1000} ? (@.type() == "object" || @.type() == "array")') then
    raise invalid_parameter_value using
      message = format('payload of event %L must be at most 1000 levels deep', event),
      hint = 'Pass an id, and load the data in the handler.';
  elsif bytes > 1000 and exists (
    select
    from jsonb_path_query(payload, 'strict $.** ? (@.type() == "number")') as number
    where length(translate(cast(number as text), '-.', '')) > 1000
  ) then
    raise invalid_parameter_value using
      message = format('payload of event %L must have numbers of at most 1000 digits in plain notation', event),
      hint = 'Round the number, or pass it as text.';
  elsif require_subscriber is not false and not exists (
    select from workhorse.subscription where subscription.event = $1 and subscription.ended_at is null
  ) then
    raise object_not_in_prerequisite_state using
      message = format('no handler subscribes to event %L, so it would start no job', event),
      hint = 'Check the name, or first start an application that has a @JobHandler(event = ...) for it. '
        || 'To emit it anyway, pass require_subscriber => false.';
  end if;
  insert into workhorse.event (id, name, payload, emitted_at) values (new_id, event, payload, workhorse.clock());
  return new_id;
end
$_$;
CREATE FUNCTION workhorse.end_session_as_login(holder integer) RETURNS boolean
    LANGUAGE plpgsql STRICT
    SET role TO 'none'
    AS $$
begin
  perform pg_terminate_backend(holder);
  return true;
exception when insufficient_privilege then
  return false;
end
$$;
CREATE FUNCTION workhorse.end_transactions(marks bigint[]) RETURNS SETOF boolean
    LANGUAGE plpgsql STRICT
    AS $$
declare
  holder integer;
  mark bigint;
begin
  for holder, mark in
    select pg_locks.pid, held.mark
    from pg_catalog.pg_locks
    cross join lateral (select cast(pg_locks.classid as bigint) << 32 | cast(pg_locks.objid as bigint)) as held (mark)
    where pg_locks.locktype = 'advisory'
      and pg_locks.objsubid = 1
      and pg_locks.database = (select oid from pg_catalog.pg_database where datname = current_database())
      and pg_locks.mode = 'ShareLock'
      and held.mark = any (marks)
  loop
    if pg_try_advisory_lock(mark) then
      perform pg_advisory_unlock(mark);
      continue;
    end if;
    begin
      perform pg_terminate_backend(holder);
      return next true;
    exception when insufficient_privilege then
      return next workhorse.end_session_as_login(holder);
    end;
  end loop;
end
$$;
CREATE FUNCTION workhorse.end_waiter(of_waiter uuid, ending text, cause jsonb, moment timestamp with time zone) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
  with ending as (
    select
      job.id as job_id, ending as state, moment as at, 0 as attempt, cause as error,
      case ending
        when 'cancelled' then workhorse.cancelled_until(job.type, moment)
        else workhorse.failed_until(job.type, moment)
      end as keep_until
    from workhorse.job
    where job.id = of_waiter
  ),
ended as (
  delete from workhorse.job_run
  using (
    select given.*
    from (
      select
        cast(null as tid) as row_id, cast(null as uuid) as job_id, cast(null as smallint) as attempt,
        cast(null as jsonb) as result, cast(null as jsonb) as error, cast(null as timestamptz) as keep_until,
        cast(null as uuid) as parent_id, cast(null as uuid) as newer_id, 'reinvoke' as superseded_by,
        false as erased
    ) as defaults
    cross join lateral (
      select
        row_id, job_id, state, at, attempt, result, error, keep_until, parent_id, newer_id, superseded_by, erased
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
      when given.state = 'failed' then workhorse.start_failure_job(job_run.job_id, job_run.type, given.at)
      when given.state = 'superseded' then workhorse.fail_superseded(job_run.job_id, job_run.type, given.at)
      when given.state = 'cancelled' and job_run.fence > 0 and not given.erased
        and (given.error = job_run.purge_request) is not true
      then workhorse.fail_cancelled(job_run.job_id, job_run.type, given.at)
    end as failure_job_id
),
outcome as (
  insert into workhorse.job_outcome (job_id, state, attempt, result, error, started_at, finished_at, keep_until)
  select job_id, state, attempt, result, error, started_at, at, keep_until
  from ended
),
next_woken as (
  insert into workhorse.follow_up (job_id, kind)
  select ended.next_id, 'wake'
  from ended
  where ended.next_id is not null
)
,
end_follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select ended.parent_id, 'wake'
  from ended
  where ended.parent_id is not null
  union all
  select ended.job_id, 'cancel-children'
  from ended
  where ended.state = 'superseded'
),
end_history as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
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
  update workhorse.job
  set due_at = greatest(workhorse.first_due_at(job), moment),
      key_hash = case when ending = 'failed' then key_hash end
  where id = of_waiter;
end
$$;
CREATE FUNCTION workhorse.error_cause(error jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  select workhorse.simple_name(coalesce(
    error ->> 'cause',
    case when pg_catalog.strpos(error ->> 'stack', pg_catalog.chr(10) || 'Caused by: ') > 0 then
      pg_catalog.split_part(pg_catalog.split_part(error ->> 'stack', pg_catalog.chr(10) || 'Caused by: ', -1), ':', 1)
    end
  ))
$$;
CREATE FUNCTION workhorse.error_matches(error jsonb, name text) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    AS $$
declare
  plain jsonb := error || '{}';
  class_name text := plain ->> 'type';
  short_name text := workhorse.simple_name(class_name);
  cause text;
begin
  if name in (class_name, short_name) then
    return true;
  end if;
  cause := workhorse.error_cause(plain);
  return coalesce(name in (
    cause, workhorse.error_name(class_name, cause), workhorse.error_name(short_name, cause)
  ), false);
end
$$;
CREATE FUNCTION workhorse.error_may_match(class_name text, name text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  select name is null or name !~ '[.-]' or pg_catalog.starts_with(name || ' ', class_name || ' ')
$$;
CREATE FUNCTION workhorse.error_name(class_name text, cause text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  select class_name || coalesce(
    ' caused by ' || cause,
    case when class_name = 'prerequisite-failed' then '' else ' without a cause' end
  )
$$;
CREATE FUNCTION workhorse.fail_cancelled(of_job uuid, of_type text, moment timestamp with time zone) RETURNS uuid
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
  if (select on_cancel from workhorse.failure_handler where type = of_type) then
    return workhorse.fail_superseded(of_job, of_type, moment);
  end if;
  return null;
end
$$;
CREATE FUNCTION workhorse.fail_superseded(of_job uuid, of_type text, moment timestamp with time zone) RETURNS uuid
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
  if (select true from workhorse.checkpoint where job_id = of_job and failure_of is null limit 1) then
    return workhorse.start_failure_job(of_job, of_type, moment);
  end if;
  return null;
end
$$;
CREATE FUNCTION workhorse.failed_at_child(error jsonb) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  select coalesce(
    cast(error ->> 'failedAtChild' as boolean), error ->> 'type' like '%.handler.ChildFailedException', false
  )
$$;
CREATE FUNCTION workhorse.failed_until(job_type text, at timestamp with time zone) RETURNS timestamp with time zone
    LANGUAGE sql STABLE
    AS $$
select at + pg_catalog.make_interval(secs => cast(handler.ms as bigint) / 1000.0)
from (
  select worker.failed_retention_ms ->> job_type as ms, worker.started_at
  from workhorse.worker
  where job_type = any (worker.types)
  union all
  select declaration.value ->> 'failed', '-infinity'
  from workhorse.declaration
  where declaration.kind = 'handler-retention' and declaration.name = job_type
) as handler
order by handler.started_at desc
limit 1
$$;
CREATE FUNCTION workhorse.failure_obstacle(of_job uuid) RETURNS text
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
declare
  own record;
begin
  select cast(options ->> 'failureOf' as uuid) as letter_id, parent_id, redrive_of into own
  from workhorse.job
  where id = of_job;
  if own.letter_id is not null and (
    (select dismissed from workhorse.job_outcome where job_id = of_job)
    or (select failure_job_id from workhorse.job_failure where job_id = own.letter_id) is distinct from of_job
  ) then
    return 'failure-job-closed';
  elsif (select true from workhorse.job_failure order by job_id limit 1) is null then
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
        from workhorse.job
        where job.parent_id = failed.id
          and (select state = 'failed' from workhorse.job_outcome where job_id = job.id)
        offset 0
      ) as child
    )
    select obstacle.name
    from (
      select nullif(workhorse.failure_state(failed.id), 'compensated') from failed
      union all
      select workhorse.failure_state(line.id)
      from (select workhorse.served_parent(own.parent_id, own.redrive_of) as id offset 0) as parent
      cross join lateral workhorse.lineage(parent.id) as line
    ) as obstacle (name)
    where obstacle.name is not null
    limit 1
  );
end
$$;
CREATE FUNCTION workhorse.failure_state(of_job uuid) RETURNS text
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
begin
  return (
    select case
      when (select true from workhorse.job_run where job_id = failure.failure_job_id)
        or (select state = 'failed' and not dismissed from workhorse.job_outcome where job_id = failure.failure_job_id)
      then 'failure-job-open'
      when failure.compensated_at is not null then 'compensated'
    end
    from workhorse.job_failure as failure
    where failure.job_id = of_job
  );
end
$$;
CREATE FUNCTION workhorse.fatal_children(error jsonb) RETURNS SETOF text
    LANGUAGE sql IMMUTABLE
    AS $$
  select pg_catalog.jsonb_array_elements_text(error -> 'fatalChildren')
  union
  select substring(error ->> 'message' from '''([^'']+)''')
  where error ->> 'type' like '%.handler.ChildFailedException'
$$;
CREATE FUNCTION workhorse.filter_patterns(filter jsonb, depth integer) RETURNS jsonb[]
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
declare
  max_patterns constant integer := 32;
  max_elements constant integer := 16;
  objects jsonb[] := array['{}'];
  arrays jsonb[] := array['[]'];
  branch record;
  nested jsonb[];
begin
  for branch in
    select (workhorse.pointer_path(key))[depth] as part, jsonb_object_agg(key, value) as filter
    from jsonb_each(filter)
    where not starts_with(key, 'any:') and cast(value as text) !~ '^"[-+0-9]+T[0-9:.]+(Z|[-+][0-9:]+)"$'
    group by 1
  loop
    if branch.part is null then
      return array(select value from jsonb_each(branch.filter));
    end if;
    nested := workhorse.filter_patterns(branch.filter, depth + 1);
    continue when cardinality(objects) * cardinality(nested) > max_patterns;
    objects := array(
      select base || jsonb_build_object(branch.part, added) from unnest(objects) as base, unnest(nested) as added
    );
    arrays := array(
      select base || jsonb_build_array(added)
      from unnest(arrays) as base, unnest(nested) as added
      where branch.part ~ '^\s*[-+]?\d+$'
    );
  end loop;
  return objects || arrays || array(
    select short || to_jsonb(array_fill(
      case jsonb_typeof(short -> 0) when 'object' then '{}' when 'array' then '[]' else short -> 0 end,
      array[max_elements]
    ))
    from unnest(arrays) as short
    where short <> '[]'
  );
end
$_$;
CREATE FUNCTION workhorse.filter_pointers(filter jsonb) RETURNS jsonb
    LANGUAGE sql IMMUTABLE
    AS $_$
select pg_catalog.jsonb_path_query_array(filter, '$.keyvalue().key')
$_$;
CREATE TABLE workhorse.job (
    id uuid NOT NULL,
    queue text NOT NULL,
    type text NOT NULL,
    payload jsonb NOT NULL,
    priority smallint NOT NULL,
    concurrency_key text,
    run_at timestamp with time zone,
    tags text[],
    options jsonb NOT NULL,
    created_at timestamp with time zone NOT NULL,
    key_hash bytea,
    key_mode text,
    key_scope text,
    key_preview text,
    key_length smallint,
    key_fingerprint bytea,
    key_window_ms bigint,
    key_expires_at timestamp with time zone,
    replacements integer DEFAULT 0 NOT NULL,
    replaced_at timestamp with time zone,
    redrive_of uuid,
    redrive_request bytea,
    newer_id uuid,
    trace_context jsonb,
    parent_id uuid,
    child_name text,
    cancel_with_parent boolean,
    depth smallint,
    event jsonb,
    occurrence jsonb,
    key_exclusive boolean,
    retry_fence bigint,
    due_at timestamp with time zone,
    place_id uuid,
    abandoned boolean,
    secret_tag bytea
);
COMMENT ON TABLE workhorse.job IS 'Accepted jobs, each with the key it holds: a key is live while key_hash is set and key_expires_at, if any, lies ahead.';
COMMENT ON COLUMN workhorse.job.run_at IS 'The time the caller asked for; null for at once.';
COMMENT ON COLUMN workhorse.job.options IS 'How it is run: the options that have no column, defaults resolved, and the names of all that the caller gave.';
COMMENT ON COLUMN workhorse.job.key_hash IS 'Hash over space, scope and key, or task, queue and key; null once the key was released or taken over.';
COMMENT ON COLUMN workhorse.job.key_window_ms IS 'The ttl of an idempotency key, the window of a debounced or throttled one, or the length of a slot, in milliseconds.';
COMMENT ON COLUMN workhorse.job.replacements IS 'How often a debounced request or an invoke took the place of the one before.';
COMMENT ON COLUMN workhorse.job.redrive_of IS 'The dead letter this job runs again; null for a job that was enqueued.';
COMMENT ON COLUMN workhorse.job.redrive_request IS 'Hash over the id of the request with which an operator redrove or started the job; null for any other job.';
COMMENT ON COLUMN workhorse.job.newer_id IS 'The newer job that its dedupe or debounce key has passed to; null for none.';
COMMENT ON COLUMN workhorse.job.trace_context IS 'The trace the request belongs to, such as its traceparent; null for none.';
COMMENT ON COLUMN workhorse.job.parent_id IS 'The job whose handler started this one as a child; null for a job that was enqueued.';
COMMENT ON COLUMN workhorse.job.depth IS 'How many ancestors a child has.';
COMMENT ON COLUMN workhorse.job.event IS 'The id, name and time of the event the job was made for; null for any other job.';
COMMENT ON COLUMN workhorse.job.occurrence IS 'The name of the recurring job it was made for and its planned time; null for any other job.';
COMMENT ON COLUMN workhorse.job.key_exclusive IS 'Whether the last request was latest or followUp, so that the job never runs concurrently with another handler of its key.';
COMMENT ON COLUMN workhorse.job.retry_fence IS 'The fence that the job started from when an operator last retried it; null if nobody has.';
COMMENT ON COLUMN workhorse.job.due_at IS 'The time of its place in the queue, kept for recovery after its run is gone; null if it follows from the request.';
COMMENT ON COLUMN workhorse.job.place_id IS 'Orders jobs whose places have the same time; null for its own id.';
COMMENT ON COLUMN workhorse.job.abandoned IS 'True if it was to be cancelled with a parent that retention has since removed.';
COMMENT ON COLUMN workhorse.job.secret_tag IS 'Identifies the secret that its key was hashed with; null for a key that an earlier release stored.';
CREATE FUNCTION workhorse.first_due_at(job workhorse.job) RETURNS timestamp with time zone
    LANGUAGE sql STABLE
    AS $$
  select coalesce(job.due_at, greatest(
    job.created_at,
    job.run_at,
    job.created_at + cast(job.options ->> 'delay' as bigint) * interval '1 millisecond',
    case when job.key_mode like '%debounce%' then job.key_expires_at end
  ))
$$;
CREATE FUNCTION workhorse.first_event(of_job uuid, of_event text, filter jsonb, since timestamp with time zone) RETURNS uuid
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  max_tried constant integer := 8;
  tried integer := 0;
  candidate record;
  patterns jsonb[];
begin
  for candidate in
    select event.id, event.payload
    from workhorse.event
    where event.name = of_event
      and event.emitted_at >= since
      and event.id not in (select * from workhorse.received_events(of_job))
    order by event.emitted_at, event.id
  loop
    if workhorse.matches(candidate.payload, filter) then
      return candidate.id;
    end if;
    tried := tried + 1;
    if tried = max_tried then
      patterns := array(select jsonb_build_object(of_event, unnest(workhorse.filter_patterns(filter, 1))));
      if (select bool_and(workhorse.value_hashes(pattern) <> '{}') from unnest(patterns) as pattern) then
        return workhorse.first_event_by_values(of_job, of_event, filter, since, patterns);
      end if;
    end if;
  end loop;
  return null;
end
$$;
CREATE FUNCTION workhorse.first_event_by_values(of_job uuid, of_event text, filter jsonb, since timestamp with time zone, patterns jsonb[]) RETURNS uuid
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'on'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  candidate record;
  first_id uuid;
  first_at timestamptz := 'infinity';
begin
  for candidate in
    select event.*
    from unnest(patterns) as wanted (pattern)
    cross join lateral (
      select event.id, event.emitted_at, event.payload
      from workhorse.event
      where num_nulls(event.dispatched_at) = 0
        and workhorse.value_hashes(jsonb_set('{}', array[event.name], event.payload))
          @> workhorse.value_hashes(wanted.pattern)
        and case
          when event.emitted_at >= since then jsonb_set('{}', array[event.name], event.payload) @> wanted.pattern
        end
      offset 0
    ) as event
    where event.id not in (select * from workhorse.received_events(of_job))
    order by event.emitted_at, event.id
  loop
    if workhorse.matches(candidate.payload, filter) then
      first_id := candidate.id;
      first_at := candidate.emitted_at;
      exit;
    end if;
  end loop;
  return coalesce((
    select event.id
    from workhorse.event
    where event.dispatched_at is null
      and event.emitted_at between since and first_at
      and case
        when event.name = of_event and jsonb_set('{}', array[event.name], event.payload) @> any (patterns)
        then (event.emitted_at, event.id) < (first_at, first_id) and workhorse.matches(event.payload, filter)
      end
      and event.id not in (select * from workhorse.received_events(of_job))
    order by event.emitted_at, event.id
    limit 1
  ), first_id);
end
$$;
CREATE FUNCTION workhorse.first_in_order(of_queue text, of_key text) RETURNS TABLE(row_id tid, state text, type text)
    LANGUAGE sql STABLE
    AS $$
select
  job_run.ctid,
  case when -job_run.priority > workhorse.last_claimed_rank() then 'parked' else cast(job_run.state as text) end,
  job_run.type
from workhorse.job_run
where job_run.queue = of_queue
  and job_run.concurrency_key = of_key
  and octet_length(job_run.concurrency_key) > 0
  and job_run.state <> 'running'
  and (
    job_run.after_id is null
    or case when job_run.after_id = job_run.job_id then workhorse.gives_way(job_run.schedule, of_queue, of_key) else (
      select before.queue = of_queue and before.concurrency_key is not null
        and not before.holds_key and before.worker is null
      from workhorse.job_run as before
      where before.job_id = job_run.after_id
    ) end is not true
  )
order by
  not job_run.holds_key, greatest(job_run.run_at, job_run.placed_at), coalesce(job_run.place_id, job_run.job_id)
limit 1
$$;
CREATE FUNCTION workhorse.fold_twins(ids uuid[], apart uuid, of_group uuid, min_twins integer, max_ties integer) RETURNS TABLE(id uuid, twins uuid[])
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_nestloop TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_sort TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET work_mem TO '16MB'
    AS $$
#variable_conflict use_column
declare
  tied uuid[] := array(
    select parent_id from workhorse.job where parent_id = any (ids)
    union all
    select newer_id from workhorse.job where newer_id = any (ids)
    limit max_ties
  );
  removed uuid[] := case
    when (select count(*) from workhorse.job where id = any (ids)) < cardinality(ids)
    then array(select unnest(ids) except select id from workhorse.job where id = any (ids))
  end;
begin
  return query
  with alike as (
    select
      array_agg(job.id) as ids,
      greatest(cardinality(tied), sum(sum(waiters.links)) over (), sum(sum(awaited.links)) over ()) as ties
    from (
      (
        select id, type, queue, parent_id, redrive_of is not null or occurrence is not null as may_stand_in
        from workhorse.job
        where id = any (ids)
        order by id
      )
      union all
      (select id, null, null, null, false from unnest(removed) as id order by id)
    ) as job
    left join (
      select job_id, case when
(
  state = 'scheduled' and not suspended
  and (attempt > 0 or (fence > 0 and (select true from workhorse.postponement(job_id)) is not null))
)
      then 'retrying' else cast(state as text) end as state
      from workhorse.job_run
      where job_id = any (ids)
      order by job_id
    ) as run on run.job_id = job.id
    left join (
      select job_id, state from workhorse.job_outcome where job_id = any (ids)
    ) as outcome on outcome.job_id = job.id
    left join (
      select job_id, count(*) as links, sum(uuid_hash_extended(waiter_id, hashtext(kind))) as hash
      from (
        select job_id, waiter_id, kind
        from workhorse.job_link
        where job_id = any (ids) and (waiter_id = of_group and kind = 'member') is not true
        order by job_id
        limit max_ties
      ) as link
      group by job_id
    ) as waiters on waiters.job_id = job.id
    left join (
      select waiter_id, count(*) as links, sum(uuid_hash_extended(job_id, hashtext(kind))) as hash
      from (
        select job_id, waiter_id, kind
        from workhorse.job_link
        where waiter_id = any (ids)
        order by waiter_id
        limit max_ties
      ) as link
      group by waiter_id
    ) as awaited on awaited.waiter_id = job.id
    group by
      job.type, job.queue, job.parent_id, coalesce(run.state, outcome.state), waiters.hash, awaited.hash,
      case
        when job.id = apart or job.may_stand_in or job.id in (select unnest(tied)) then job.id
        when outcome.state in ('failed', 'superseded') then (select job.id from workhorse.taken_over_by(job.id) limit 1)
      end
  )
  select twin.*
  from alike
  cross join lateral (select cardinality(alike.ids) > min_twins and alike.ties < max_ties as folded) as verdict
  cross join lateral (
    select (select id from (select unnest(alike.ids) as id) as twin order by id limit 1), alike.ids where verdict.folded
    union all
    select unnest(alike.ids), null where not verdict.folded
  ) as twin
  order by cardinality(alike.ids) desc;
end
$$;
CREATE FUNCTION workhorse.gives_way(of_schedule text, of_queue text, of_key text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$
begin
  return (
    select true
    from (
select job_run.*
from workhorse.job_run
where job_run.job_id = coalesce(
    (select last_job_id from workhorse.recurring_job where name = of_schedule),
    (select last_job_id from workhorse.removed_recurring_job where name = of_schedule)
  )
  and job_run.after_id is null
union all
select job_run.*
from workhorse.job_run
where job_run.schedule = of_schedule
  and job_run.after_id is null
    ) as run
    where (
      (run.queue, run.concurrency_key) = (of_queue, of_key) and (run.holds_key or run.worker is not null)
    ) is not true
    limit 1
  ) is not null;
end
$$;
CREATE FUNCTION workhorse.held_back_jobs() RETURNS uuid[]
    LANGUAGE plpgsql STABLE
    AS $$
begin
  return array(
    select held.id
    from workhorse.live_lingering_handler as handler
    cross join lateral (
      select unnest(array[job.id, (select after_id from workhorse.job_run where job_run.job_id = job.id)]) as id
      from workhorse.job
      where job.key_hash = handler.key_hash and job.key_exclusive
      union all
      select unnest(array[handler.job_id, recurring_job.last_job_id])
      from workhorse.recurring_job
      where recurring_job.name = handler.schedule and not recurring_job.overlap
      union all
      select handler.job_id
      where handler.schedule is not null
        and (select true from workhorse.recurring_job where recurring_job.name = handler.schedule) is null
      offset 0
    ) as held
    where held.id is not null
  );
end
$$;
CREATE FUNCTION workhorse.is_abandoned(of_job uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
begin
  return coalesce((
    select case
      when job.abandoned or parent.state in ('cancelled', 'superseded') then true
      when parent.state = 'succeeded' then false
      when (select cancel_request is not null from workhorse.job_run where job_id = job.parent_id) then true
      when (select true from workhorse.job_event where job_id = job.parent_id and concat(kind) = 'purged' limit 1)
        then true
      else workhorse.is_abandoned(job.parent_id)
    end
    from workhorse.job
    left join workhorse.job_outcome as parent on parent.job_id = job.parent_id
    where job.id = of_job
      and job.cancel_with_parent
  ), false);
end
$$;
CREATE FUNCTION workhorse.is_locked(of_job uuid) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
  perform from workhorse.job where id = of_job for no key update skip locked;
  if not found then
    return exists (select from workhorse.job where id = of_job);
  end if;
  perform from workhorse.job_run where job_id = of_job for no key update skip locked;
  return not found and exists (select from workhorse.job_run where job_id = of_job);
end
$$;
CREATE FUNCTION workhorse.jobs_awaiting(of_event text, payload jsonb, emitted_at timestamp with time zone) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE ROWS 1
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  pointers jsonb;
  satisfied jsonb;
begin
  select workhorse.filter_pointers(wait.filter) into pointers
  from workhorse.job_wait as wait
  where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
  order by 1
  limit 1;
  while pointers is not null loop
    select coalesce(jsonb_object_agg(pointer, payload #> workhorse.pointer_path(pointer)), '{}') into satisfied
    from jsonb_array_elements_text(pointers) as pointer;
    satisfied := workhorse.without_type_ids(satisfied);
    if strpos(cast(pointers as text), '"any:') > 0 or cast(satisfied as text) ~ 'T[-+0-9:.Z]+[[]' then
      return query
        select wait.job_id
        from workhorse.job_wait as wait
        where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
          and workhorse.filter_pointers(wait.filter) = pointers
          and wait.emitted_from <= emitted_at
          and workhorse.matches(payload, wait.filter);
    else
      return query
        select wait.job_id
        from workhorse.job_wait as wait
        where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
          and workhorse.filter_pointers(wait.filter) = pointers
          and jsonb_hash_extended(wait.filter, 0) = jsonb_hash_extended(satisfied, 0)
          and wait.emitted_from <= emitted_at
          and workhorse.matches(payload, wait.filter);
    end if;
    select workhorse.filter_pointers(wait.filter) into pointers
    from workhorse.job_wait as wait
    where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
      and workhorse.filter_pointers(wait.filter) > pointers
    order by 1
    limit 1;
  end loop;
end
$$;
CREATE FUNCTION workhorse.jobs_to_claim(of_queue text, max_jobs bigint) RETURNS TABLE(job_id uuid, type text, concurrency_key text, run_at timestamp with time zone, paused boolean)
    LANGUAGE sql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
select
  run.job_id, run.type, run.concurrency_key, run.run_at,
(
  (run.queue, run.type) in (
    select queue, type from workhorse.part_pause where concurrency_key = '' and until > (select workhorse.clock())
  )
  or (run.queue, coalesce(run.concurrency_key, '')) in (
    select queue, concurrency_key from workhorse.part_pause where type = '' and until > (select workhorse.clock())
  )
  or (run.queue, run.type, coalesce(run.concurrency_key, '')) in (
    select queue, type, concurrency_key
    from workhorse.part_pause
    where type <> '' and concurrency_key <> '' and until > (select workhorse.clock())
  )
)
from (
with recursive parked (keyless, rank) as (
  select keyless, workhorse.last_claimed_rank() from (values (false), (true)) as kind (keyless)
  union all
  select parked.keyless, next.rank
  from parked
  cross join lateral (
    select -job_run.priority as rank
    from workhorse.job_run
    where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = parked.keyless
      and -job_run.priority > parked.rank
    order by -job_run.priority
    limit 1
  ) as next
),
claimed (keyless, first_rank, last_rank) as materialized (
  select keyless, rank, rank
  from parked
  where rank > workhorse.last_claimed_rank()
    and rank not in (
      select rank from workhorse.part_pause where queue = of_queue and until > (select workhorse.clock())
    )
  union all
  select keyless, cast(-32768 as smallint), rank from parked where rank = workhorse.last_claimed_rank()
)
select of_queue as queue, ready.*
from claimed
cross join lateral (
  select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
  from workhorse.job_run
  where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = claimed.keyless
    and -job_run.priority between claimed.first_rank and claimed.last_rank
  order by -job_run.priority, job_run.run_at, job_run.job_id
) as ready
limit max_jobs
) as run
$$;
CREATE FUNCTION workhorse.kept_for_waiters(jobs uuid[]) RETURNS SETOF uuid
    LANGUAGE plpgsql STRICT
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
begin
  return query
  select workhorse.needed_by_waiters(jobs)
  union
  select given.id
  from workhorse.retentions(false) as retention
  cross join (select workhorse.clock() as at offset 0) as moment
  cross join unnest(jobs) as given (id)
  cross join lateral (select * from workhorse.job_outcome where job_id = given.id limit 1) as outcome
  where case
    when not
(
  (outcome.keep_until <= moment.at) is true
  or moment.at >
coalesce(outcome.keep_until, case
  when outcome.state = 'cancelled' then outcome.finished_at + retention.cancelled
  when outcome.state <> 'failed' then outcome.finished_at + retention.succeeded
  when retention.open_letters_expire then outcome.finished_at + retention.failed
  else greatest(outcome.finished_at + retention.failed, coalesce(outcome.closed_at + interval '336 hours', 'infinity'))
end)
)
    then true
    when outcome.state = 'superseded' then workhorse.failure_state(given.id) = 'failure-job-open'
    when outcome.state = 'cancelled' then (select true from workhorse.job_failure where job_id = given.id)
  end;
end
$$;
CREATE FUNCTION workhorse.key_capacity(claim workhorse.key_claim, of_key text, moment timestamp with time zone) RETURNS TABLE(jobs bigint, rate_free_at timestamp with time zone)
    LANGUAGE sql STABLE
    AS $$
select
  min(least(
    claim.max_jobs,
    limits.max_starts - coalesce(recent.count, 0),
    case when limits.max_running is not null then
      limits.max_running - coalesce(cardinality(array_positions(
        (select workhorse.lingering_keys(claim.queue) from workhorse.lingering_handler limit 1), of_key
      )), 0) - (
        select count(*)
        from (
          select
          from workhorse.job_run
          where job_run.queue = claim.queue and job_run.concurrency_key = of_key
            and
(job_run.holds_key or (job_run.state = 'running' and job_run.concurrency_key is not null))
  and concat(job_run.state) = 'running'
          limit limits.max_running
        ) as running
      )
    end
  )),
  max(case when recent.count >= limits.max_starts then recent.fewer_at end)
from (select) as always
left join workhorse.own_limits(claim.queue, case when moment is not null then of_key end, moment) as own on true
cross join lateral (
  select
    coalesce(case when claim.ordered then null else own.concurrency end, claim.max_running) as max_running,
    case when claim.span_ms is not null then coalesce(own.starts, claim.max_starts) end as max_starts,
    case when claim.span_ms is not null then nullif(coalesce(own.span_ms, claim.span_ms), 0) end as span_ms
) as limits
left join workhorse.recent_starts(claim.queue, of_key, limits.span_ms, moment) as recent on true
$$;
CREATE FUNCTION workhorse.last_claimed_rank() RETURNS smallint
    LANGUAGE sql IMMUTABLE
    AS $$
select cast(100 as smallint)
$$;
CREATE FUNCTION workhorse.last_setback(of_job uuid) RETURNS TABLE(event_id bigint, at timestamp with time zone, attempt integer, error jsonb, postponements bigint, postponed_since timestamp with time zone)
    LANGUAGE sql STABLE
    AS $$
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
    from workhorse.job_event
    where job_event.job_id = of_job and job_event.kind in ('attempt-failed', 'postponed', 'retried')
    order by job_event.id desc
    limit 1
  ) as last
  left join lateral (
    select job_event.id, job_event.kind, job_event.at, job_event.attempt, job_event.details
    from workhorse.job_event
    where last.kind = 'postponed' and job_event.job_id = of_job and job_event.kind in ('attempt-failed', 'retried')
    order by job_event.id desc
    limit 1
  ) as failure on failure.kind = 'attempt-failed'
  where last.kind <> 'retried'
$$;
CREATE FUNCTION workhorse.last_start(of_queue text, of_key text) RETURNS TABLE(at timestamp with time zone, total bigint)
    LANGUAGE sql STABLE
    AS $$
select start_log.at, start_log.earlier + start_log.starts
from workhorse.start_log
where start_log.queue = of_queue and start_log.concurrency_key = of_key
order by start_log.at desc, start_log.earlier desc
limit 1
$$;
CREATE FUNCTION workhorse.lasting_event(of_job uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE STRICT
    AS $$
begin
  return (
    select event.id
    from workhorse.event
    where event.id = (select cast(job.event ->> 'id' as uuid) from workhorse.job where job.id = of_job)
      and (
        num_nulls(event.key_hash, event.emitted_by) = 0
        or (select true from workhorse.awaited_event where awaited_event.event = event.name limit 1)
      )
  );
end
$$;
CREATE FUNCTION workhorse.limit_lock(of_queue text, of_key text) RETURNS bigint
    LANGUAGE sql STABLE
    AS $$
select hashtextextended(concat_ws(' ', 'workhorse', of_queue, of_key), 0)
$$;
CREATE FUNCTION workhorse.lineage(of_job uuid) RETURNS TABLE(id uuid, distance integer)
    LANGUAGE sql STABLE
    AS $$
  with recursive line as (
    select job.id, job.parent_id, 0 as distance
    from workhorse.job
    where job.id = of_job
    union all
    select parent.id, parent.parent_id, line.distance + 1
    from line
    cross join lateral (select job.id, job.parent_id from workhorse.job where job.id = line.parent_id limit 1) as parent
  )
  select line.id, line.distance from line
$$;
CREATE FUNCTION workhorse.lingering_keys(of_queue text) RETURNS text[]
    LANGUAGE plpgsql STABLE
    AS $$
begin
  return array(
    select handler.concurrency_key from workhorse.live_lingering_handler as handler where handler.queue = of_queue
  );
end
$$;
CREATE FUNCTION workhorse.link_target(of_job uuid) RETURNS TABLE(id uuid, state text)
    LANGUAGE sql STABLE
    AS $$
  select target.id, coalesce(
    case
      when target.id = of_job then replace(linked.ended, 'superseded', 'cancelled')
      else (select replace(state, 'superseded', 'cancelled') from workhorse.job_outcome where job_id = target.id)
    end,
    (select cast(state as text) from workhorse.job_run where job_id = target.id),
    (select 'succeeded' from workhorse.job_outcome where job_id = of_job and successor_succeeded)
  )
  from (select (select state from workhorse.job_outcome where job_id = of_job) as ended offset 0) as linked
  cross join lateral (
    select case when linked.ended in ('failed', 'superseded') then workhorse.stand_in(of_job) else of_job end as id
    offset 0
  ) as target
  offset 0
$$;
CREATE FUNCTION workhorse.link_verdict(kind text, ended text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  select case
    when kind <> 'after' or ended is null then null
    when ended = 'cancelled' then 'cancelled'
    else 'failed'
  end
$$;
CREATE FUNCTION workhorse.links_of(of_waiter uuid) RETURNS TABLE(place integer, job_id uuid, kind text, own boolean, state text)
    LANGUAGE sql STABLE
    AS $$
  select job_link.place, target.id, job_link.kind, job_link.own, coalesce(
    target.state,
    job_link.ended,
    case
      when job_link.place <= (select checked from workhorse.job_waiter where job_id = of_waiter) then 'succeeded'
      else 'removed'
    end
  )
  from workhorse.job_link
  cross join lateral workhorse.link_target(job_link.job_id) as target
  where job_link.waiter_id = of_waiter
$$;
CREATE FUNCTION workhorse.links_to(of_job uuid) RETURNS TABLE(waiter_id uuid, kind text)
    LANGUAGE sql STABLE
    AS $$
  select link.waiter_id, link.kind
  from unnest(case
    when (select redrive_of is not null from workhorse.job where id = of_job)
      or (select true from workhorse.job where newer_id = of_job limit 1)
    then workhorse.stands_for(of_job)
    else array[of_job]
  end) as linked (id)
  cross join lateral (select waiter_id, kind from workhorse.job_link where job_id = linked.id offset 0) as link
  where (select job_id from workhorse.job_waiter order by job_id limit 1) is not null
$$;
CREATE FUNCTION workhorse.lock_few_jobs(claim workhorse.key_claim, held_back uuid[], OUT row_ids tid[], OUT busy boolean) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  moment timestamptz := workhorse.clock();
  ready record;
  ready_jobs integer := 0;
  candidate_ids uuid[] := '{}';
  candidate_keys text[] := '{}';
  candidate_limits integer[] := '{}';
  own_key text;
  ordered_keys text[] := '{}';
  taken_keys text[] := '{}';
  taken tid;
begin
  busy := false;
  for ready in
    select job_run.job_id, job_run.type, job_run.concurrency_key as key, limits.max_running, capacity.jobs as capacity
    from workhorse.unparked_jobs(claim.queue, claim.max_jobs + 1) as job_run
    left join lateral (
      select its.concurrency from workhorse.own_limits(claim.queue, job_run.concurrency_key, moment) as its limit 1
    ) as own on not claim.ordered
    cross join lateral (select coalesce(own.concurrency, claim.max_running) as max_running) as limits
    cross join workhorse.key_capacity(
      (claim.queue, null, claim.max_jobs, limits.max_running, null, null, false), job_run.concurrency_key, null
    ) as capacity
    limit claim.max_jobs + 1
  loop
    ready_jobs := ready_jobs + 1;
    continue when ready.type <> all (claim.types) or ready.job_id = any (held_back);
    continue when ready.key is not null and ready.capacity <= 0;
    if ready.key is not null and claim.ordered then
      perform from workhorse.first_in_order(claim.queue, ready.key) as first
      where first.state = 'ready' and first.type = any (claim.types);
      continue when not found;
    end if;
    candidate_ids := candidate_ids || ready.job_id;
    candidate_keys := candidate_keys || ready.key;
    candidate_limits := candidate_limits || ready.max_running;
  end loop;
  if ready_jobs > claim.max_jobs then
    return;
  end if;
  row_ids := '{}';
  for candidate in 1..cardinality(candidate_ids) loop
    own_key := candidate_keys[candidate];
    if own_key is not null then
      if not workhorse.try_lock_key(claim.queue, own_key) then
        busy := true;
        continue;
      elsif claim.ordered then
        ordered_keys := ordered_keys || own_key;
        continue;
      end if;
    end if;
    select job_run.ctid into taken
    from workhorse.job_run
    where job_run.job_id = candidate_ids[candidate]
      and concat(job_run.state) = 'ready'
      and (
        own_key is null
        or cardinality(array_positions(taken_keys, own_key)) < (
          select capacity.jobs
          from workhorse.key_capacity(
            (claim.queue, null, claim.max_jobs, candidate_limits[candidate], null, null, false), own_key, null
          ) as capacity
        )
      )
    for no key update skip locked;
    if found then
      row_ids := row_ids || taken;
      taken_keys := taken_keys || own_key;
    end if;
  end loop;
  if cardinality(ordered_keys) > 0 then
    row_ids := row_ids || workhorse.lock_jobs_in_order(claim, ordered_keys, held_back);
  end if;
end
$$;
CREATE FUNCTION workhorse.lock_jobs_by_priority(claim workhorse.key_claim, keys text[], ranks integer[], held_back uuid[], known_ranks integer[]) RETURNS tid[]
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  moment timestamptz := workhorse.clock();
begin
  return array(
    with level as materialized (
      select of_queue.rank from workhorse.ranks_of(claim.queue, known_ranks) as of_queue
    )
    select jobs.row_id
    from (select key, max(rank) as rank from unnest(keys, ranks) as given (key, rank) group by key) as locked
    cross join workhorse.key_capacity(claim, locked.key, moment) as capacity
    cross join lateral (
      select job.row_id
      from level
      cross join lateral (
        select ready.row_id
        from workhorse.ready_by_key as ready
        where ready.queue = claim.queue and ready.rank = level.rank and ready.key = locked.key
          and ready.type = any (claim.types)
          and ready.job_id <> all (held_back)
        order by ready.run_at, ready.job_id
        limit capacity.jobs
        for no key update skip locked
      ) as job
      where level.rank <= locked.rank
      limit greatest(0, capacity.jobs)
    ) as jobs
  );
end
$$;
CREATE FUNCTION workhorse.lock_jobs_in_order(claim workhorse.key_claim, keys text[], held_back uuid[]) RETURNS tid[]
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  moment timestamptz := workhorse.clock();
begin
  return array(
    select job_run.ctid
    from workhorse.job_run
    where job_run.job_id <> all (held_back)
      and job_run.ctid = any (array(
        select first.row_id
        from unnest(keys) as locked (key)
        cross join workhorse.key_capacity(claim, locked.key, moment) as capacity
        cross join workhorse.first_in_order(claim.queue, locked.key) as first
        where capacity.jobs > 0 and first.state = 'ready' and first.type = any (claim.types)
      ))
    for no key update skip locked
  );
end
$$;
CREATE FUNCTION workhorse.lock_jobs_in_turns(claim workhorse.key_claim, start workhorse.turn, max_skipped integer, freed_keys text[], held_back uuid[], search jsonb, OUT row_ids tid[], OUT stop workhorse.turn, OUT early boolean, OUT busy boolean, OUT rate_free_at timestamp with time zone, OUT report jsonb) RETURNS record
    LANGUAGE plpgsql
    AS $$
declare
  only_keys text[];
  known_ranks integer[];
  walk record;
  keys text[];
  ranks integer[];
  freed text;
begin
  if search is not null then
    select * into only_keys, known_ranks, report from workhorse.search_keys(claim, freed_keys, search);
  end if;
  walk := workhorse.lock_next_keys(claim, start, max_skipped, only_keys, known_ranks);
  keys := walk.keys;
  ranks := walk.ranks;
  stop := walk.stop;
  busy := walk.busy;
  rate_free_at := walk.rate_free_at;
  if walk.gave_up then
    foreach freed in array freed_keys loop
      if workhorse.try_lock_key(claim.queue, freed) then
        keys := keys || freed;
        ranks := ranks || stop.rank;
      else
        busy := true;
      end if;
    end loop;
  end if;
  row_ids := case
    when cardinality(keys) = 0 then '{}'
    when claim.ordered then workhorse.lock_jobs_in_order(claim, keys, held_back)
    else workhorse.lock_jobs_by_priority(claim, keys, ranks, held_back, known_ranks)
  end;
  early := walk.gave_up or (cardinality(walk.keys) >= claim.max_jobs and cardinality(row_ids) < claim.max_jobs);
end
$$;
CREATE FUNCTION workhorse.lock_keyed_events() RETURNS boolean
    LANGUAGE plpgsql
    AS $$
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse events of workhorse', 0));
  return true;
end
$$;
CREATE FUNCTION workhorse.lock_next_keys(claim workhorse.key_claim, start workhorse.turn, max_skipped integer, only_keys text[], known_ranks integer[], OUT keys text[], OUT ranks integer[], OUT stop workhorse.turn, OUT gave_up boolean, OUT busy boolean, OUT rate_free_at timestamp with time zone) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  moment timestamptz := workhorse.clock();
begin
  stop := start;
  with recursive walk (step, rank, round, key, keys, ranks, skipped, busy, rate_free_at) as (
    select
      0, start.rank, start.round, start.key, cast('{}' as text[]), cast('{}' as integer[]), 0, false,
      cast(null as timestamptz)
    union all
    select
      walk.step + 1, next.rank, next.round, next.key,
      case when lock.taken then walk.keys || array_fill(next.key, array[jobs.count]) else walk.keys end,
      case when lock.taken then walk.ranks || array_fill(next.rank, array[jobs.count]) else walk.ranks end,
      walk.skipped + cast(next.first_type is not null and lock.taken is not true as integer),
      walk.busy or lock.taken is false,
      least(walk.rate_free_at, case when next.first_type is not null then capacity.rate_free_at end)
    from walk
    cross join workhorse.next_turn(
      claim.queue, (start.first_key, walk.rank, walk.round, walk.key), only_keys, known_ranks
    ) as next
    cross join workhorse.key_capacity(claim, next.key, moment) as capacity
    cross join workhorse.startable_jobs(
      claim, next.rank, next.key, next.first_type, capacity.jobs - cardinality(array_positions(walk.keys, next.key))
    ) as jobs
    cross join lateral (
      select case when jobs.count > 0 then workhorse.try_lock_key(claim.queue, next.key) end as taken offset 0
    ) as lock
    where cardinality(walk.keys) < claim.max_jobs
      and walk.skipped < max_skipped
  )
  select
    walk.keys, walk.ranks, walk.rank, walk.round, walk.key, walk.skipped = max_skipped, walk.busy, walk.rate_free_at
  into keys, ranks, stop.rank, stop.round, stop.key, gave_up, busy, rate_free_at
  from walk
  order by walk.step desc
  limit 1;
end
$$;
CREATE FUNCTION workhorse.lock_queue(of_queue text, max_running integer, max_starts integer, span_ms bigint, running_since timestamp with time zone, OUT jobs integer, OUT rate_free_at timestamp with time zone, OUT earliest_start timestamp with time zone) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  moment timestamptz;
  started integer;
begin
  perform pg_advisory_xact_lock(workhorse.limit_lock(of_queue, null));
  moment := workhorse.clock();
  if max_running is not null then
    select
      max_running - count(*) - case
        when exists (select from workhorse.lingering_handler) then cardinality(workhorse.lingering_keys(of_queue))
        else 0
      end,
      least(moment, min(running.started_at))
    into jobs, earliest_start
    from (
      select job_run.started_at
      from workhorse.job_run
      where job_run.queue = of_queue and job_run.state = 'running' and job_run.started_at >= running_since
      order by job_run.started_at
      limit greatest(max_running, 1)
    ) as running;
  end if;
  if max_starts is not null then
    select recent.count, case when recent.count >= max_starts then recent.fewer_at end into started, rate_free_at
    from workhorse.recent_starts(of_queue, '', span_ms, moment) as recent;
  end if;
  jobs := greatest(0, least(jobs, max_starts - coalesce(started, 0)));
end
$$;
CREATE FUNCTION workhorse.log_starts(of_queue text, keys text[], span_ms bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
declare
  moment timestamptz := workhorse.clock();
begin
  insert into workhorse.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
  select
    of_queue, started.key, greatest(moment, last.at), coalesce(last.total, 0), started.count,
    moment + coalesce(own_span_ms, span_ms) * interval '1 millisecond'
  from (select key, count(*) from unnest(keys) as key where key is not null group by key) as started
  left join lateral (
    select max(its.span_ms) as own_span_ms from workhorse.own_limits(of_queue, started.key, moment) as its
  ) as own on true
  left join lateral workhorse.last_start(of_queue, started.key) as last on true
  where coalesce(own_span_ms, span_ms) > 0;
end
$$;
CREATE FUNCTION workhorse.mark_transaction(of_job uuid, of_fence bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
  perform (
    select pg_advisory_xact_lock_shared(workhorse.attempt_mark(of_job, of_fence))
    from workhorse.worker
    where worker.id = job_run.worker
  )
  from workhorse.job_run
  where job_run.job_id = of_job and job_run.fence = of_fence and job_run.worker is not null;
  return found;
end
$$;
CREATE FUNCTION workhorse.matches(payload jsonb, filter jsonb) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    SET search_path TO 'pg_catalog'
    AS $_$
begin
  return not exists (
    select
    from jsonb_each(filter) as wanted
    where case
      when starts_with(wanted.key, 'any:') then not exists (
        select
        from jsonb_array_elements(wanted.value) as form
        where form.value = workhorse.without_type_ids(payload #> workhorse.pointer_path(substr(wanted.key, 5)))
      )
      when cast(wanted.value as text) ~ '^"[-+0-9]+T[0-9:.]+(Z|[-+][0-9:]+)"$' then wanted.value #>> '{}'
        is distinct from split_part(payload #>> workhorse.pointer_path(wanted.key), '[', 1)
      else wanted.value is distinct from workhorse.without_type_ids(payload #> workhorse.pointer_path(wanted.key))
    end
  );
end
$_$;
CREATE FUNCTION workhorse.may_involve_redrives(jobs uuid[]) RETURNS boolean
    LANGUAGE plpgsql STABLE STRICT
    AS $$
begin
  return (
    select count(*) = cardinality(jobs)
      or bool_or(redrive.id in (select unnest(jobs)) or redrive.redrive_of in (select unnest(jobs))) is true
    from (
      select job.id, job.redrive_of
      from workhorse.job
      where job.redrive_request is not null
      order by job.redrive_request
      limit cardinality(jobs)
    ) as redrive
  );
end
$$;
CREATE FUNCTION workhorse.may_write_step(of_job uuid, of_fence bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
  -- The transaction of a batch is already marked, and a lock for each item could fill the lock table.
  if workhorse.attempt_mark(of_job, of_fence)
    = any (cast(nullif(current_setting('workhorse_attempt.batch', true), '') as bigint[]))
  then
    return true;
  end if;
  if not workhorse.mark_transaction(of_job, of_fence) then
    return false;
  end if;
  if current_setting('workhorse_attempt.mark', true) = cast(workhorse.attempt_mark(of_job, of_fence) as text) then
    return true;
  end if;
  perform
  from workhorse.job_run
  where job_run.job_id = of_job and job_run.fence = of_fence and job_run.worker is not null
  for key share;
  return found;
end
$$;
CREATE FUNCTION workhorse.measure_demand(of_queue text, max_jobs bigint) RETURNS TABLE(jobs bigint, ready_since timestamp with time zone)
    LANGUAGE sql ROWS 1
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
select
  case when count(*) = max_jobs then max_jobs else count(*) filter (where not paused) end,
  coalesce(min(run_at) filter (where not paused), case when count(*) = max_jobs then min(run_at) end)
from (
  select
    run.run_at,
(
  (run.queue, run.type) in (
    select queue, type from workhorse.part_pause where concurrency_key = '' and until > (select workhorse.clock())
  )
  or (run.queue, coalesce(run.concurrency_key, '')) in (
    select queue, concurrency_key from workhorse.part_pause where type = '' and until > (select workhorse.clock())
  )
  or (run.queue, run.type, coalesce(run.concurrency_key, '')) in (
    select queue, type, concurrency_key
    from workhorse.part_pause
    where type <> '' and concurrency_key <> '' and until > (select workhorse.clock())
  )
)
  from (
with recursive parked (keyless, rank) as (
  select keyless, workhorse.last_claimed_rank() from (values (false), (true)) as kind (keyless)
  union all
  select parked.keyless, next.rank
  from parked
  cross join lateral (
    select -job_run.priority as rank
    from workhorse.job_run
    where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = parked.keyless
      and -job_run.priority > parked.rank
    order by -job_run.priority
    limit 1
  ) as next
),
claimed (keyless, first_rank, last_rank) as materialized (
  select keyless, rank, rank
  from parked
  where rank > workhorse.last_claimed_rank()
    and rank not in (
      select rank from workhorse.part_pause where queue = of_queue and until > (select workhorse.clock())
    )
  union all
  select keyless, cast(-32768 as smallint), rank from parked where rank = workhorse.last_claimed_rank()
)
select of_queue as queue, ready.*
from claimed
cross join lateral (
  select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
  from workhorse.job_run
  where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = claimed.keyless
    and -job_run.priority between claimed.first_rank and claimed.last_rank
  order by -job_run.priority, job_run.run_at, job_run.job_id
) as ready
limit max_jobs
  ) as run
) as job (run_at, paused)
$$;
CREATE FUNCTION workhorse.move_obstacle(of_job uuid, to_queue text) RETURNS text
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  run workhorse.job_run;
  own_key text;
  is_child boolean;
begin
  select concurrency_key, parent_id is not null into own_key, is_child from workhorse.job where id = of_job;
  if not found then
    return 'not-found';
  end if;
  select * into run from workhorse.job_run where job_id = of_job;
  if not found then
    return 'already-finished';
  elsif run.queue = to_queue then
    return 'unchanged';
  elsif run.state = 'running' then
    return 'running';
  elsif workhorse.pause_rank(run.queue, run.type, own_key) is not null
    and workhorse.pause_rank(to_queue, run.type, own_key) is null
  then
    return 'paused';
  elsif own_key is null then
    return null;
  end if;
  return (
    select 'ordered'
    from workhorse.declaration
    where kind = 'ordered-queue' and name in (run.queue, case when is_child then to_queue end)
    union all
    select 'ordered'
    from workhorse.worker
    where alive_until > workhorse.clock()
      and 'true' in (
        queue_limits -> run.queue ->> 'ordered', case when is_child then queue_limits -> to_queue ->> 'ordered' end
      )
    union all
    select 'ordered' from workhorse.job_run where queue = run.queue and concurrency_key = own_key and holds_key
    limit 1
  );
end
$$;
CREATE FUNCTION workhorse.needed_by_waiters(jobs uuid[]) RETURNS SETOF uuid
    LANGUAGE plpgsql STRICT
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
begin
  return query
  select given.id
  from unnest(jobs) as given (id)
  where (
    select true
    from workhorse.links_to(given.id) as link
    where (select true from workhorse.job_run where job_id = link.waiter_id)
      or (select state = 'failed' from workhorse.job_outcome where job_id = link.waiter_id)
    limit 1
  );
end
$$;
CREATE FUNCTION workhorse.next_expiry(of_queue text, moment timestamp with time zone) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    AS $$
begin
  return (
    select coalesce(min(expiring.keep_until) filter (where expiring.queue = of_queue), max(expiring.keep_until))
    from (
      select start_log.queue, start_log.keep_until
      from workhorse.start_log
      where start_log.keep_until > moment
      order by start_log.keep_until
      limit 100
    ) as expiring
  );
end
$$;
CREATE FUNCTION workhorse.next_letters(before_at timestamp with time zone, before_id uuid, failed_from timestamp with time zone, error_filter text) RETURNS TABLE(id uuid, queue text, type text, parent_id uuid, finished_at timestamp with time zone, attempt smallint, error_type text, row_id tid, closed boolean)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
begin
  return query
  with letter as materialized (
    select scanned.*, job.*
    from (
      select job_id as id, finished_at, attempt, error_type, ctid as row_id
      from workhorse.job_outcome
      where
(job_outcome.state = 'failed' and not job_outcome.dismissed and not job_outcome.taken_over)
        and (finished_at, job_id) < (before_at, before_id)
        and finished_at >= failed_from
        and workhorse.error_may_match(error_type, error_filter)
      order by finished_at desc, job_id desc
      limit 1000
    ) as scanned
    left join lateral (
      select queue, type, parent_id, redrive_of, newer_id from workhorse.job where job.id = scanned.id limit 1
    ) as job on true
  )
  select
    id, queue, type, parent_id, finished_at, attempt, error_type, row_id,
    id in (
select unnest(alike.ids)
from (
  select
    case
      when coalesce(letter.newer_id, letter.redrive_of) is not null then letter.id
      when letter.id not in (
        select job_id
        from workhorse.job_event
        where job_id = any (array(select id from letter)) and kind <> 'attempt-failed'
      ) then letter.parent_id
      when (select true from workhorse.taken_over_by(letter.id) limit 1) then letter.id
      else letter.parent_id
    end as deciding_id,
    array_agg(letter.id) as ids
  from letter
  group by 1
  offset 0
) as alike
where workhorse.successor(alike.deciding_id) is not null
    )
  from letter
  order by finished_at desc, id desc;
end
$$;
CREATE FUNCTION workhorse.next_rank(of_queue text, after_rank integer, known_ranks integer[]) RETURNS TABLE(rank integer)
    LANGUAGE sql STABLE
    AS $$
select next.rank
from (
  select coalesce((
    select cast(ready.rank as integer)
    from workhorse.ready_by_key as ready
    where ready.queue = of_queue and ready.rank > after_rank and ready.rank < coalesce(known.rank, 32768)
    order by ready.rank
    limit 1
  ), known.rank) as rank
  from (select known_ranks[width_bucket(after_rank, known_ranks) + 1] as rank) as known
  offset 0
) as next
where next.rank is not null
$$;
CREATE FUNCTION workhorse.next_turn(of_queue text, turn workhorse.turn, only_keys text[], known_ranks integer[]) RETURNS TABLE(rank integer, round integer, key text, first_type text)
    LANGUAGE sql STABLE
    AS $$
select turn.rank, turn.round, following.key, following.type
from (
  (
    select ready.key, ready.type
    from workhorse.ready_by_key as ready
    where only_keys is null and ready.queue = of_queue and ready.rank = turn.rank and ready.key > turn.key
    order by ready.key
    limit 1
  )
  union all
  select given.key, (
    select ready.type
    from workhorse.ready_by_key as ready
    where ready.queue = of_queue and ready.rank = turn.rank and ready.key = given.key
    limit 1
  )
  from (select only_keys[width_bucket(turn.key, only_keys) + 1] as key) as given
  where given.key is not null
) as following
where turn.round = 1 or following.key <= turn.first_key
union all
select turn.rank, 2, '', null where turn.round = 1
union all
select next.rank, 1, turn.first_key, null from workhorse.next_rank(of_queue, turn.rank, known_ranks) as next
limit 1
$$;
CREATE FUNCTION workhorse.notice_end() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  insert into workhorse.link_notice (job_id) values (old.job_id);
  return null;
end
$$;
CREATE FUNCTION workhorse.notice_event_removal() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
  if (
    select true
    from (select old.id) as given
    cross join lateral (
select job.id
from workhorse.job
where job.id between cast(left(cast(given.id as text), 19) || '8000-000000000000' as uuid)
    and cast(left(cast(given.id as text), 19) || '8fff-ffffffffffff' as uuid)
  and job.event ->> 'id' = cast(given.id as text)
      union all
      select heir_id from workhorse.job_origin where origin_id = given.id
    ) as heir
    limit 1
  ) then
    insert into workhorse.job_origin (origin_id, marks, heir_id) values (old.emitted_by, '{}', old.id)
    on conflict do nothing;
    perform workhorse.pass_on_origins(array[old.id]);
  end if;
  delete from workhorse.job_origin where heir_id = old.id;
  return null;
end
$$;
CREATE FUNCTION workhorse.notice_removal() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
begin
  update workhorse.job_waiter set watched_id = null, check_at = workhorse.clock() where job_id = old.id;
  return null;
end
$$;
CREATE FUNCTION workhorse.older_worker(of_queue text) RETURNS text
    LANGUAGE sql
    AS $$
select min(name)
from workhorse.worker
where parks_jobs is null and alive_until > workhorse.clock() and of_queue = any (queues)
$$;
CREATE FUNCTION workhorse.oldest_supported_version() RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $$
  select 9;
$$;
CREATE FUNCTION workhorse.open_keys(claim workhorse.key_claim, candidates text[], ranks integer[], moment timestamp with time zone) RETURNS TABLE(keys text[], rate_holds boolean)
    LANGUAGE sql STABLE
    AS $$
select
  coalesce((array_agg(waiting.key order by waiting.key) filter (
    where capacity.jobs > 0 or case
      when capacity.rate_free_at is not null
        and (select workhorse.queues_with_key_limits(array[claim.queue]) is not null)
      then (select count(*) > 1 from workhorse.own_limits(claim.queue, waiting.key, moment))
    end
  ))[:claim.max_jobs], '{}'),
  count(capacity.rate_free_at) > 0
from (
  select candidate.key
  from (select distinct unnest(candidates) as key offset 0) as candidate
  where case
    when claim.ordered then (
      select first.state = 'ready' and first.type = any (claim.types)
      from workhorse.first_in_order(claim.queue, candidate.key) as first
    )
    else (
      select true
      from unnest(ranks) as level (rank)
      cross join lateral (
        select
        from workhorse.ready_by_key as ready
        where ready.queue = claim.queue and ready.rank = level.rank and ready.key = candidate.key
          and ready.type = any (claim.types)
        limit 1
      ) as job
      limit 1
    )
  end
  offset 0
) as waiting
cross join workhorse.key_capacity(claim, waiting.key, moment) as capacity
$$;
CREATE FUNCTION workhorse.open_letters(failed_from timestamp with time zone, failed_until timestamp with time zone, error_filter text, max_letters integer) RETURNS TABLE(id uuid, queue text, type text, parent_id uuid, finished_at timestamp with time zone, attempt smallint, error_type text, row_id tid)
    LANGUAGE plpgsql STABLE
    AS $$
declare
  before_at timestamptz := coalesce(failed_until, 'infinity');
  before_id uuid := '00000000-0000-0000-0000-000000000000';
  is_closed boolean;
  opened integer := 0;
  closed integer := 0;
begin
  loop
    for id, queue, type, parent_id, finished_at, attempt, error_type, row_id, is_closed in
      select * from workhorse.next_letters(before_at, before_id, coalesce(failed_from, '-infinity'), error_filter)
    loop
      if is_closed then
        closed := closed + 1;
      else
        opened := opened + 1;
      end if;
      if opened > max_letters or closed > 10 * max_letters then
        return query select
          cast(null as uuid), cast(null as text), cast(null as text), cast(null as uuid), cast(null as timestamptz),
          cast(null as smallint), cast(null as text), cast(null as tid);
        return;
      elsif not is_closed then
        return next;
      end if;
    end loop;
    exit when not found;
    before_at := finished_at;
    before_id := id;
  end loop;
end
$$;
CREATE FUNCTION workhorse.order_key(of_queue text, of_key text) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
select pg_catalog.hashtextextended(of_key, pg_catalog.hashtextextended(of_queue, 0))
$$;
CREATE FUNCTION workhorse.origin_mark(origin uuid, kind text, value text) RETURNS bigint
    LANGUAGE sql STABLE
    AS $$
  select cast(cast(
    'x' || left(encode(sha256(convert_to(cast(origin as text) || ' ' || kind || ' ' || value, 'UTF8')), 'hex'), 16)
    as bit(64)
  ) as bigint)
$$;
CREATE FUNCTION workhorse.own_limits(of_queue text, of_key text, moment timestamp with time zone) RETURNS TABLE(concurrency integer, starts integer, period_ms bigint, span_ms bigint)
    LANGUAGE sql STABLE
    AS $$
select
  coalesce(case when override_until > moment then override_concurrency end, key_limit.concurrency),
  rate.starts, rate.period_ms, least(rate.period_ms * 21 / 20, rate.period_ms + 500)
from workhorse.key_limit
cross join lateral (
  values
    (
      coalesce(case when override_until > moment then override_starts end, key_limit.starts),
      coalesce(case when override_until > moment then override_period_ms end, key_limit.period_ms),
      true
    ),
    (key_limit.starts, key_limit.period_ms, override_until > moment and override_period_ms <> key_limit.period_ms)
) as rate (starts, period_ms, applies)
where key_limit.concurrency_key = of_key and key_limit.queue = of_queue and rate.applies
$$;
CREATE FUNCTION workhorse.pass_on_origins(leaving uuid[]) RETURNS uuid[]
    LANGUAGE plpgsql STRICT
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  related uuid[] := workhorse.with_relatives(leaving);
begin
  if cardinality(related) = 0 then
    return leaving;
  end if;
  with recursive walk (source_id, id, stays) as (
    select source.id, first.id, first.stays
    from unnest(related) as source (id)
    cross join lateral (values (source.id, false), (workhorse.lasting_event(source.id), true)) as first (id, stays)
    where first.id is not null
    union
    select given.source_id, relative.id, case
      when relative.id in (select unnest(leaving)) then false
      else coalesce(
        (select true from workhorse.job where job.id = relative.id),
        (select true from workhorse.event where event.id = relative.id),
        false
      )
    end
    from (select * from walk where not walk.stays offset 0) as given
    cross join lateral (
select job.id from workhorse.job where job.parent_id = given.id
union all
select job_link.job_id from workhorse.job_link where job_link.waiter_id = given.id and job_link.own
union all
select cast(details ->> 'as' as uuid) from workhorse.job_event where job_id = given.id and kind = 'redriven'
union all
select job_failure.failure_job_id from workhorse.job_failure where job_failure.job_id = given.id
union all
select unnest(array[job.redrive_of, cast(job.options ->> 'failureOf' as uuid)])
from workhorse.job
where job.id = given.id
union all
select event.id from workhorse.event where event.emitted_by = given.id
union all
select job.id
from workhorse.job
where job.id between cast(left(cast(given.id as text), 19) || '8000-000000000000' as uuid)
    and cast(left(cast(given.id as text), 19) || '8fff-ffffffffffff' as uuid)
  and job.event ->> 'id' = cast(given.id as text)
union all
select job_origin.heir_id from workhorse.job_origin where job_origin.origin_id = given.id
      offset 0
    ) as relative
    where relative.id is not null
  ),
  bequest as (
    select source.id as source_id, heirs.id as heir_id, origin.*
    from (
      select walk.source_id as id, array_agg(walk.id) as heir_ids
      from walk
      where walk.stays and workhorse.bulk_action_applies('erase', walk.id, null)
      group by walk.source_id
    ) as source
    left join lateral (select * from workhorse.job where job.id = source.id limit 1) as job on true
    cross join lateral (
      select
        job.id as origin_id,
        array(
          select distinct workhorse.origin_mark(job.id, mark.kind, mark.value)
          from (
select 'tag', unnest(job.tags)
union all
select 'text', lower(unnest(job.tags))
            union all
            values ('concurrency-key', lower(job.concurrency_key)), ('key', encode(job.key_hash, 'hex')),
              ('exact-key', job.concurrency_key), ('has-exact-key', left(job.concurrency_key, 0))
          ) as mark (kind, value)
          where mark.value is not null
          order by 1
        ) as marks,
coalesce(case when job.key_mode like '%dedupe' then job.options ->> 'requestedQueue' end, job.queue)
          as queue,
        job.type, job.key_scope
      union all
      select
        unnest(array[job.parent_id, cast(job.event ->> 'id' as uuid), cast(job.event ->> 'emittedBy' as uuid)]),
        '{}', null, null, null
      union all
      select origin_id, marks, queue, type, key_scope from workhorse.job_origin where job_origin.heir_id = source.id
      offset 0
    ) as origin
    cross join unnest(source.heir_ids) as heirs (id)
    where origin.origin_id <> heirs.id
  )
  insert into workhorse.job_origin (origin_id, marks, heir_id, queue, type, key_scope)
  select ranked.origin_id, ranked.marks, ranked.heir_id, ranked.queue, ranked.type, ranked.key_scope
  from (
    select once.*, row_number() over (partition by heir_id order by marks = '{}', origin_id desc) as place
    from (
      select distinct on (origin_id, marks, heir_id) * from bequest order by origin_id, marks, heir_id, type
    ) as once
  ) as ranked
  where ranked.place <= 100
  on conflict do nothing;
  return leaving;
end
$$;
CREATE FUNCTION workhorse.pause_rank(of_queue text, of_type text, of_key text) RETURNS smallint
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
  return coalesce(
    (select rank from workhorse.part_pause where (queue, type, concurrency_key) = (of_queue, of_type, '')),
    (select rank from workhorse.part_pause where (queue, type, concurrency_key) = (of_queue, '', of_key)),
    (select rank from workhorse.part_pause where (queue, type, concurrency_key) = (of_queue, of_type, of_key))
  );
end
$$;
CREATE FUNCTION workhorse.pointer_path(pointer text) RETURNS text[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$
begin
  return array(
    select replace(replace(part, '~1', '/'), '~0', '~') from unnest(string_to_array(substr(pointer, 2), '/')) as part
  );
end
$$;
CREATE FUNCTION workhorse.postpone_starts(of_queue text, keys text[], since timestamp with time zone) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
declare
  moment timestamptz := workhorse.clock();
begin
  perform pg_advisory_xact_lock(workhorse.limit_lock(of_queue, null));
  perform pg_advisory_xact_lock(workhorse.limit_lock(of_queue, key)) from unnest(keys) as key;
  update workhorse.start_log
  set at = moment,
      keep_until = start_log.keep_until + (moment - start_log.at)
  where start_log.queue = of_queue
    and start_log.concurrency_key = any (array_append(keys, ''))
    and start_log.at >= since
    and start_log.at < moment;
end
$$;
CREATE FUNCTION workhorse.postponement(of_job uuid) RETURNS TABLE(event_id bigint, at timestamp with time zone, times bigint, since timestamp with time zone)
    LANGUAGE sql STABLE
    AS $$
  select last.id, last.at, cast(last.details ->> 'times' as bigint), cast(last.details ->> 'since' as timestamptz)
  from (
    select job_event.id, job_event.at, job_event.kind, job_event.details
    from workhorse.job_event
    where job_event.job_id = of_job
      and job_event.kind in ('postponed', 'retried')
    order by job_event.id desc
    limit 1
  ) as last
  where last.kind = 'postponed'
$$;
CREATE FUNCTION workhorse.queues_with_key_limits(queues text[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
begin
  return (
    select jsonb_object_agg(asked.queue, first.shortest_ms)
    from unnest(queues) as asked (queue)
    cross join lateral (
      select least(key_limit.period_ms, key_limit.override_period_ms) as shortest_ms
      from workhorse.key_limit
      where key_limit.queue = asked.queue and octet_length(key_limit.concurrency_key) > 0
      order by shortest_ms
      limit 1
    ) as first
  );
end
$$;
CREATE FUNCTION workhorse.ranks_of(of_queue text, known_ranks integer[]) RETURNS TABLE(rank integer)
    LANGUAGE sql STABLE
    AS $$
with recursive level (rank) as (
  select first.rank from workhorse.next_rank(of_queue, -32768, known_ranks) as first
  union all
  select next.rank from level cross join workhorse.next_rank(of_queue, level.rank, known_ranks) as next
)
select level.rank from level
$$;
CREATE FUNCTION workhorse.read_links(of_waiter uuid, after_place integer, max_links integer, OUT links integer, OUT checked integer, OUT live_id uuid) RETURNS record
    LANGUAGE plpgsql
    AS $$
declare
  none_unsuccessful boolean;
begin
  with seen as materialized (
    select link.place, link.job_id as id, coalesce(
      (select true from workhorse.job_run where job_run.job_id = link.job_id),
      (select false from workhorse.job_outcome where job_outcome.job_id = link.job_id and concat(state) = 'succeeded')
    ) as live
    from workhorse.job_link as link
    where link.waiter_id = of_waiter and link.place between after_place + 1 and after_place + max_links
  )
  select
    count(*), coalesce(min(place) filter (where live) - 1, max(place), after_place),
    (array_agg(id order by place desc) filter (where live))[1], count(*) = count(live)
  into links, checked, live_id, none_unsuccessful
  from seen;
  if none_unsuccessful then
    return;
  end if;
  with seen as materialized (
    select link.place, link.ended, target.id, coalesce(target.state, 'removed') as state,
      target.state in ('scheduled', 'ready', 'running', 'waiting') as live
    from workhorse.job_link as link
    cross join lateral workhorse.link_target(link.job_id) as target
    where link.waiter_id = of_waiter and link.place between after_place + 1 and after_place + max_links
  ),
  noted as (
    update workhorse.job_link
    set ended = coalesce((select target.state from workhorse.link_target(job_link.job_id) as target), 'removed')
    where waiter_id = of_waiter
      and place = any (array(select place from seen where state in ('failed', 'cancelled', 'removed') and ended is null))
  )
  select
    count(*), coalesce(min(place) filter (where live) - 1, max(place), after_place),
    (array_agg(id order by place desc) filter (where live))[1]
  into links, checked, live_id
  from seen;
end
$$;
CREATE FUNCTION workhorse.ready_since(of_queue text, job_ids uuid[]) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    AS $$
begin
  return (
    select min((
      select job_run.run_at
      from workhorse.job_run
      where job_run.job_id = given.job_id
        and concat(job_run.queue) = of_queue
        and concat(job_run.state) = 'ready'
    ))
    from unnest(job_ids) as given (job_id)
  );
end
$$;
CREATE FUNCTION workhorse.received_events(of_job uuid) RETURNS SETOF uuid
    LANGUAGE sql STABLE
    AS $$
select job_wait.event_id from workhorse.job_wait where job_wait.job_id = of_job and job_wait.event_id is not null
$$;
CREATE FUNCTION workhorse.recent_starts(of_queue text, of_key text, span_ms bigint, moment timestamp with time zone) RETURNS TABLE(count bigint, fewer_at timestamp with time zone)
    LANGUAGE sql STABLE
    AS $$
select
  (select last.total from workhorse.last_start(of_queue, of_key) as last) - first.earlier,
  first.at + span_ms * interval '1 millisecond'
from workhorse.start_log as first
where span_ms is not null
  and first.queue = of_queue
  and first.concurrency_key = of_key
  and first.at > moment - span_ms * interval '1 millisecond'
order by first.at, first.earlier
limit 1
$$;
CREATE FUNCTION workhorse.recovered_key_mode(key_mode text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  select case
    when key_mode like 'released-de%' or key_mode = 'released-while-unfinished' then replace(key_mode, 'released-', '')
    else key_mode
  end
$$;
CREATE FUNCTION workhorse.recovery_obstacle(of_job uuid, in_bulk boolean) RETURNS text
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
declare
  root uuid := of_job;
  of_failure text := workhorse.failure_obstacle(of_job);
begin
  if (select options -> 'erased' is not null from workhorse.job where id = of_job) then
    return 'erased';
  elsif of_failure is not null then
    return of_failure;
  end if;
  if (select parent_id is not null or abandoned from workhorse.job where id = of_job) then
    if workhorse.is_abandoned(of_job) then
      return 'parent-cancelled';
    end if;
    root := (select line.id from workhorse.lineage(of_job) as line order by line.distance desc limit 1);
  end if;
  return (
    select case
      when schedule.type <> job.type or schedule.payload <> job.payload then 'schedule-changed'
      when job.key_mode in ('while-unfinished', 'released-while-unfinished')
        and job.key_hash is null and job.newer_id is null
      then 'key-taken'
      when not in_bulk then null
      when job.occurrence is not null and schedule.name is null then 'possibly-outdated'
      when job.key_mode is null or job.key_hash is not null then null
      when job.key_mode in ('dedupe', 'debounce', 'debounce-slot')
        or (select true from workhorse.job_event where job_id = job.id and kind = 'key-released' limit 1)
      then 'possibly-outdated'
    end
    from workhorse.job
    left join workhorse.recurring_job as schedule on schedule.name = job.occurrence ->> 'name'
    where job.id = root
      and (select state = 'failed' from workhorse.job_outcome where job_id = root)
  );
end
$$;
CREATE FUNCTION workhorse.remember_keys(jobs uuid[]) RETURNS uuid[]
    LANGUAGE plpgsql STRICT
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  related uuid[] := workhorse.with_relatives(jobs);
begin
  if cardinality(related) > 0 then
    insert into workhorse.job_origin (origin_id, marks, heir_id, queue, type, key_scope)
    select
      job.id, array[workhorse.origin_mark(job.id, 'key', encode(job.key_hash, 'hex'))], job.id,
coalesce(case when job.key_mode like '%dedupe' then job.options ->> 'requestedQueue' end, job.queue)
,
      job.type, job.key_scope
    from unnest(related) as given (id)
    cross join lateral (select * from workhorse.job where job.id = given.id limit 1) as job
    where job.key_hash is not null and job.options -> 'erased' is null
    on conflict do nothing;
  end if;
  return jobs;
end
$$;
CREATE FUNCTION workhorse.remember_tags(of_job uuid, given text[]) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
begin
  delete from workhorse.job_origin where origin_id = of_job and heir_id = of_job;
  insert into workhorse.job_origin (origin_id, marks, heir_id, queue, type, key_scope)
  select
    job.id,
    array(
      select distinct workhorse.origin_mark(job.id, mark.kind, mark.value)
      from (
select 'tag', unnest(job.tags)
union all
select 'text', lower(unnest(job.tags))
      ) as mark (kind, value)
      order by 1
    ),
    job.id, job.queue, job.type, job.key_scope
  from (
    select id, queue, type, key_scope, given as tags
    from workhorse.job
    where id = of_job and not given <@ coalesce(tags, '{}')
  ) as job;
  return true;
end
$$;
CREATE FUNCTION workhorse.remove_waiter(of_waiter uuid, moment timestamp with time zone, max_links integer) RETURNS integer
    LANGUAGE plpgsql
    AS $$
declare
  removed integer;
begin
  delete from workhorse.job_link
  where waiter_id = of_waiter
    and place < (select min(place) from workhorse.job_link where waiter_id = of_waiter) + max_links;
  get diagnostics removed = row_count;
  if removed < max_links then
    delete from workhorse.job_waiter where job_id = of_waiter;
  else
    update workhorse.job_waiter set check_at = moment where job_id = of_waiter;
  end if;
  return removed;
end
$$;
CREATE FUNCTION workhorse.replaced_by(of_job uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
begin
  if not exists (select from workhorse.taken_over_by(of_job) where redrive) then
    return workhorse.successor(of_job);
  end if;
  return (
    select coalesce(job.newer_id, workhorse.successor(workhorse.served_parent(job.parent_id, job.redrive_of)))
    from workhorse.job
    where job.id = of_job
  );
end
$$;
CREATE FUNCTION workhorse.reread_failed_links(of_waiter uuid) RETURNS uuid
    LANGUAGE plpgsql
    AS $$
declare
  link record;
  target record;
begin
  perform from workhorse.job_link where waiter_id = of_waiter and ended is not null limit 1;
  if not found then
    return null;
  end if;
  for link in
    select place, job_id, kind, seen.id, seen.state
    from workhorse.job_link
    cross join lateral workhorse.link_target(job_id) as seen
    where waiter_id = of_waiter
      and ended is not null
      and (kind = 'after' or ended <> coalesce(seen.state, 'removed'))
    order by place desc
  loop
    if link.kind = 'after' and link.state = 'failed' then
      perform from workhorse.job where id = link.id for share skip locked;
      if not found then
        return link.id;
      end if;
    end if;
    select id, coalesce(state, 'removed') as state into target from workhorse.link_target(link.job_id);
    if target.state in ('scheduled', 'ready', 'running', 'waiting') then
      return target.id;
    end if;
    if link.kind = 'after' and target.state = 'failed' and (link.id, link.state) <> (target.id, 'failed') then
      return target.id;
    end if;
    update workhorse.job_link
    set ended = nullif(target.state, 'succeeded')
    where waiter_id = of_waiter and place = link.place and ended <> target.state;
  end loop;
  return null;
end
$$;
CREATE FUNCTION workhorse.retentions(with_defaults boolean) RETURNS TABLE(succeeded interval, failed interval, cancelled interval, events interval, open_letters_expire boolean)
    LANGUAGE plpgsql STABLE ROWS 1
    SET jit TO 'off'
    AS $$
begin
  return query
  select
    max(kept.time) filter (where fallback.subject = 'succeeded'),
    max(kept.time) filter (where fallback.subject = 'failed'),
    max(kept.time) filter (where fallback.subject = 'cancelled'),
    max(kept.time) filter (where fallback.subject = 'events'),
    count(kept.time) filter (where fallback.subject = 'open-letters') > 0
  from
(
  values
    ('succeeded', interval '24 hours'), ('failed', interval '336 hours'), ('cancelled', interval '24 hours'),
    ('events', interval '24 hours'), ('open-letters', null)
) as fallback (subject, time)
  left join (
    select value ->> 'of' as subject, make_interval(secs => cast(value ->> 'ms' as bigint) / 1000.0) as time
    from workhorse.declaration
    where kind = 'retention'
  ) as declared on declared.subject = fallback.subject
  cross join lateral (select coalesce(declared.time, case when with_defaults then fallback.time end) as time) as kept;
end
$$;
CREATE FUNCTION workhorse.schema_version() RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $$select 10$$;
CREATE FUNCTION workhorse.search_keys(claim workhorse.key_claim, freed_keys text[], search jsonb, OUT keys text[], OUT ranks integer[], OUT report jsonb) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  max_due constant integer := 500;
  moment timestamptz := workhorse.clock();
  asked record;
  slice record;
  due_keys text[];
  expired_keys text[] := '{}';
  candidates text[];
  next_expiry timestamptz;
  rate_holds boolean;
begin
  select * into asked from jsonb_to_record(search) as (
    types text[], keys text[], max_keys integer, ranks integer[], due_since timestamptz, expired_since timestamptz,
    predecessors uuid[], slice integer, after_rank integer, after_key text
  );
  slice := workhorse.slice_of_keys(claim.queue, asked.after_rank, asked.after_key, asked.slice);
  ranks := array(select level.rank from workhorse.ranks_of(claim.queue, asked.ranks) as level);
  due_keys := array(
    select due.concurrency_key
    from unnest(ranks) as level (rank)
    cross join lateral (
      select job_run.concurrency_key
      from workhorse.job_run
      where job_run.queue = claim.queue
        and job_run.state = 'ready'
        and (job_run.concurrency_key is null) is false
        and -job_run.priority = level.rank
        and job_run.run_at >= asked.due_since
      order by job_run.run_at desc
      limit max_due
    ) as due
    limit max_due
  );
  if claim.span_ms is not null then
    expired_keys := array(
      select expired.concurrency_key
      from (
        select start_log.queue, start_log.concurrency_key
        from workhorse.start_log
        where start_log.keep_until > asked.expired_since and start_log.keep_until <= moment
        offset 0
      ) as expired
      where expired.queue = claim.queue
    );
    next_expiry := workhorse.next_expiry(claim.queue, moment);
  end if;
  claim.types := asked.types;
  claim.max_jobs := asked.max_keys + 1;
  candidates := asked.keys || freed_keys || slice.keys || due_keys || expired_keys || array(
    select (select job.concurrency_key from workhorse.job where job.id = given.id)
    from unnest(asked.predecessors) as given (id)
  );
  select case when cardinality(open.keys) <= asked.max_keys then open.keys end, open.rate_holds
  into keys, rate_holds
  from workhorse.open_keys(claim, candidates, ranks, moment) as open;
  report := jsonb_build_object(
    'keys', keys, 'ranks', ranks, 'missed_jobs', cardinality(due_keys) = max_due, 'rate_holds', rate_holds,
    'at', moment, 'next_expiry', next_expiry,
    'sliced', cardinality(slice.keys), 'last_rank', slice.last_rank, 'last_key', slice.keys[cardinality(slice.keys)]
  );
end
$$;
CREATE FUNCTION workhorse.served_parent(parent_id uuid, redrive_of uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$
declare
  parent uuid := parent_id;
  letter uuid := redrive_of;
begin
  while letter is not null loop
    select job.parent_id, job.redrive_of into parent, letter from workhorse.job where job.id = letter;
  end loop;
  return parent;
end
$$;
CREATE FUNCTION workhorse.signal_name(event text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  select pg_catalog.substring(event, '^workhorse[.]signal/[^/]+/(.*)')
$$;
CREATE FUNCTION workhorse.simple_name(class_name text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $_$
  select pg_catalog.split_part(pg_catalog.split_part(class_name, '.', -1), '$', -1)
$_$;
CREATE FUNCTION workhorse.slice_of_keys(of_queue text, after_rank integer, after_key text, max_keys integer, OUT keys text[], OUT last_rank integer) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
begin
  with recursive walk (step, rank, key) as (
    select 0, after_rank, after_key
    union all
    select walk.step + 1, cast(next.rank as integer), next.key
    from walk
    cross join lateral (
      select ready.rank, ready.key
      from workhorse.ready_by_key as ready
      where ready.queue = of_queue and (ready.rank, ready.key) > (walk.rank, walk.key)
      order by ready.rank, ready.key
      limit 1
    ) as next
    where walk.step < max_keys
  )
  select coalesce(array_agg(walk.key order by walk.step), '{}'), max(walk.rank)
  into keys, last_rank
  from walk
  where walk.step > 0;
end
$$;
CREATE FUNCTION workhorse.slot_end(at timestamp with time zone, slot_ms bigint) RETURNS timestamp with time zone
    LANGUAGE sql STABLE
    AS $$select pg_catalog.date_bin(pg_catalog.make_interval(secs => slot_ms / 1000.0), at, timestamptz 'epoch') + pg_catalog.make_interval(secs => slot_ms / 1000.0)$$;
CREATE FUNCTION workhorse.stand_in(of_job uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
declare
  takers uuid[];
begin
  loop
    takers := array(
      select taker.id from workhorse.taken_over_by(of_job) as taker group by taker.id order by max(taker.turn) desc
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
    cross join lateral (select workhorse.stand_in(taker.id) as id offset 0) as last
    order by (select state = 'succeeded' from workhorse.job_outcome where job_id = last.id) is true desc, taker.ord
    limit 1
  );
end
$$;
CREATE FUNCTION workhorse.stands_for(of_job uuid) RETURNS uuid[]
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
begin
  return array(
    with recursive line (id) as (
      select of_job
      union
      select earlier.id
      from line
      cross join lateral (
        select job.redrive_of as id from workhorse.job where job.id = line.id and job.redrive_of is not null
        union all
        select job.id
        from workhorse.job
        where job.newer_id = line.id
          and job.parent_id is null
          and (select state in ('failed', 'superseded') from workhorse.job_outcome where job_id = job.id)
        offset 0
      ) as earlier
    )
    select line.id from line
  );
end
$$;
CREATE FUNCTION workhorse.start_failure_job(of_job uuid, of_type text, moment timestamp with time zone) RETURNS uuid
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
declare
  handler workhorse.failure_handler;
  new_id uuid;
begin
  select * into handler from workhorse.failure_handler where type = of_type;
  if not found then
    return null;
  end if;
  new_id := lpad(to_hex(cast(floor(extract(epoch from clock_timestamp()) * 1000) as bigint)), 12, '0')
    || '7fff' || right(cast(gen_random_uuid() as text), 18);
  with new_job as (
    select
      new_id as id, job.queue, handler.failure_type as type, job.payload, job.priority, job.concurrency_key, job.tags,
      job.trace_context, handler.options || jsonb_build_object('failureOf', of_job) as options, moment as created_at
    from workhorse.job
    where job.id = of_job
  ),
  new_run as (
insert into workhorse.job (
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
    coalesce(
      workhorse.slot_end(created_at, slot_ms), created_at + hold_ms * interval '1 millisecond',
      case when key_mode = 'while-unfinished' then timestamptz 'epoch' end
    ),
    secret_tag, parent_id, child_name, cancel_with_parent, depth, event, cast(occurrence as jsonb), redrive_of,
    redrive_request
  from new_job
) as given
    returning id, queue, type, priority, concurrency_key, created_at as at
  )
insert into workhorse.job_run (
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
  insert into workhorse.job_origin (origin_id, marks, heir_id)
  select job_id, '{}', failure_job_id from workhorse.job_failure where job_id = of_job
  on conflict do nothing;
  insert into workhorse.job_failure (job_id, failure_job_id)
  values (of_job, new_id)
  on conflict (job_id) do update set failure_job_id = excluded.failure_job_id;
  return new_id;
end
$$;
CREATE FUNCTION workhorse.startable_jobs(claim workhorse.key_claim, of_rank integer, of_key text, first_type text, capacity bigint) RETURNS TABLE(count integer)
    LANGUAGE sql STABLE
    AS $$
select case
  when first_type is null or capacity <= 0 then 0
  when claim.ordered then coalesce((
    select cast(first.state = 'ready' and first.type = any (claim.types) as integer)
    from workhorse.first_in_order(claim.queue, of_key) as first
  ), 0)
  when capacity = 1 and first_type = any (claim.types) then 1
  else cardinality(array(
    select true
    from workhorse.ready_by_key as ready
    where ready.queue = claim.queue and ready.rank = of_rank and ready.key = of_key and ready.type = any (claim.types)
    limit capacity
  ))
end
offset 0
$$;
CREATE FUNCTION workhorse.still_waits(of_job uuid, of_fence bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  first_name text;
  start text;
  pending record;
begin
  select name, coalesce(check_from, name) into first_name, start
  from workhorse.job_wait
  where job_id = of_job
  order by name
  limit 1;
  select wait.name, wait.kind into pending
  from (
    (select * from workhorse.job_wait where job_id = of_job and name >= start order by name)
    union all
    (select * from workhorse.job_wait where job_id = of_job and name < start order by name)
    offset 0
  ) as wait
  where case
    when wait.fence <> of_fence or wait.ended_at is not null then false
    when wait.kind = 'child' then (select true from workhorse.job_run where job_run.job_id = wait.child_id)
    when wait.kind = 'event' then workhorse.first_event(of_job, wait.event, wait.filter, wait.emitted_from) is null
    else true
  end
  limit 1;
  if pending.kind = 'child' and pending.name <> start then
    perform from workhorse.job_wait where job_id = of_job and name = first_name for no key update skip locked;
    if found then
      update workhorse.job_wait set check_from = pending.name where job_id = of_job and name = first_name;
    end if;
  end if;
  return pending.name is not null;
end
$$;
CREATE FUNCTION workhorse.store_handler_pause(of_queue text, of_type text, of_key text, ends_at timestamp with time zone, actor text, why text) RETURNS text
    LANGUAGE plpgsql
    SET lock_timeout TO '250ms'
    AS $$
begin
  return workhorse.store_part_pause(of_queue, of_type, of_key, ends_at, 'handler', actor, why);
exception when lock_not_available then
  return 'busy';
end
$$;
CREATE FUNCTION workhorse.store_key_limit(of_queue text, of_key text, jobs integer, max_starts integer, in_ms bigint, ends_at timestamp with time zone, details jsonb, OUT moment timestamp with time zone, OUT changed boolean, OUT overridden_by text, OUT waiting_id uuid, OUT runs boolean, OUT is_first boolean) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
declare
  is_override constant boolean := ends_at is not null;
  is_set constant boolean := jobs is not null or max_starts is not null;
  noted jsonb;
  shortest_ms jsonb;
begin
  moment := workhorse.clock();
  changed := false;
  select case when override_until > moment then override_audit ->> 'by' end into overridden_by
  from workhorse.key_limit
  where (concurrency_key, queue) = (of_key, of_queue)
  for update;
  if ends_at <= moment or not (found or is_set) then
    return;
  end if;
  noted := case when is_set then details || jsonb_build_object('at', moment) end;
  shortest_ms := workhorse.queues_with_key_limits(array[of_queue]) -> of_queue;
  is_first := shortest_ms is null or (shortest_ms = 'null' and in_ms is not null);
  if not is_override then
    insert into workhorse.key_limit as stored (concurrency_key, queue, concurrency, starts, period_ms, audit)
    values (of_key, of_queue, jobs, max_starts, in_ms, noted)
    on conflict (concurrency_key, queue) do update
    set concurrency = jobs, starts = max_starts, period_ms = in_ms, audit = noted
    where (stored.concurrency, stored.starts, stored.period_ms) is distinct from (jobs, max_starts, in_ms);
  else
    ends_at := case when is_set then ends_at end;
    insert into workhorse.key_limit as stored (
      concurrency_key, queue, override_concurrency, override_starts, override_period_ms, override_until, override_audit
    )
    values (of_key, of_queue, jobs, max_starts, in_ms, ends_at, noted)
    on conflict (concurrency_key, queue) do update
    set override_concurrency = jobs, override_starts = max_starts, override_period_ms = in_ms,
        override_until = ends_at, override_audit = noted
    where (stored.override_concurrency, stored.override_starts, stored.override_period_ms, stored.override_until)
      is distinct from (jobs, max_starts, in_ms, ends_at);
  end if;
  changed := found and (is_set or not is_override or overridden_by is not null);
  if not is_set then
    delete from workhorse.key_limit
    where (concurrency_key, queue) = (of_key, of_queue) and audit is null and (override_until > moment) is not true;
  end if;
  if changed then
    select job_id into waiting_id
    from workhorse.job_run
    where queue = of_queue and concurrency_key = of_key and octet_length(concurrency_key) > 0 and state <> 'running'
    limit 1;
    select true into runs
    from workhorse.job_run
    where job_run.queue = of_queue and job_run.concurrency_key = of_key
      and
(job_run.holds_key or (job_run.state = 'running' and job_run.concurrency_key is not null))
  and concat(job_run.state) = 'running'
    limit 1;
  end if;
end
$$;
CREATE FUNCTION workhorse.store_part_pause(of_queue text, of_type text, of_key text, ends_at timestamp with time zone, of_source text, actor text, why text) RETURNS text
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  stored workhorse.part_pause;
  moment timestamptz;
  drawn smallint;
begin
  for tries in 1..1000 loop
    select * into stored
    from workhorse.part_pause
    where (queue, type, concurrency_key) = (of_queue, of_type, of_key)
    for no key update;
    moment := workhorse.clock();
    if (stored.source, stored.until) = (of_source, ends_at) or (of_source = 'handler' and stored.until >= ends_at) then
      return 'unchanged';
    end if;
    if (stored.source = of_source and stored.until > moment) is not true and (
      select count(*) >= 1000
      from workhorse.part_pause
      where source = of_source and (concurrency_key = '') = (of_key = '') and until > moment
    ) then
      return 'too-many';
    end if;
    if stored.id is not null then
      update workhorse.part_pause
      set id = case when until > moment then id else gen_random_uuid() end,
          paused_at = case when until > moment then paused_at else moment end,
          until = ends_at, source = of_source, paused_by = actor, reason = why
      where (queue, type, concurrency_key) = (of_queue, of_type, of_key);
      return 'stored';
    end if;
    drawn := workhorse.last_claimed_rank() + case '' when of_key then 1 when of_type then 2 else 3 end
      + 3 * abs(hashtextextended(of_type || of_key, tries) % 10000);
    insert into workhorse.part_pause (
      id, queue, type, concurrency_key, rank, paused_at, until, source, paused_by, reason
    )
    select gen_random_uuid(), of_queue, of_type, of_key, drawn, moment, ends_at, of_source, actor, why
    where (
      select true
      from (values (false), (true)) as kind (keyless)
      cross join lateral (
        select job_run.type, job_run.concurrency_key
        from workhorse.job_run
        where job_run.queue = of_queue and job_run.state = 'ready'
          and (job_run.concurrency_key is null) = kind.keyless and -job_run.priority = drawn
        order by job_run.run_at
        limit 1
      ) as parked
      where (of_type in ('', parked.type) and of_key in ('', parked.concurrency_key)) is not true
      limit 1
    ) is null
    on conflict do nothing;
    if found then
      return 'stored';
    end if;
  end loop;
  return 'too-many';
end
$$;
CREATE FUNCTION workhorse.successor(of_job uuid) RETURNS uuid
    LANGUAGE plpgsql STABLE STRICT
    SET enable_seqscan TO 'off'
    AS $$
declare
  member uuid := of_job;
  came_from uuid;
  seen record;
begin
  while member is not null loop
    select
      job.parent_id, job.redrive_of,
      (select state in ('failed', 'superseded') from workhorse.job_outcome where job_id = member) as failed,
      coalesce(job.newer_id, (
        select taker.id
        from workhorse.taken_over_by(member) as taker
        where not taker.redrive or came_from is null
        order by taker.turn desc
        limit 1
      )) as taker_id
    into seen
    from workhorse.job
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
CREATE FUNCTION workhorse.sum_errors(parts jsonb[]) RETURNS jsonb
    LANGUAGE sql IMMUTABLE STRICT
    AS $$
  select jsonb_object_agg(kept.name, kept.times)
  from (
    select case when ranked.place <= 10 then ranked.name else '' end as name, sum(ranked.times) as times
    from (
      select
        error.key as name, sum(cast(error.value as bigint)) as times,
        row_number() over (order by error.key = '', sum(cast(error.value as bigint)) desc, error.key) as place
      from unnest(parts) as part (errors)
      cross join lateral jsonb_each_text(part.errors) as error
      group by error.key
    ) as ranked
    group by 1
  ) as kept
$$;
CREATE FUNCTION workhorse.tag_hashes(tags text[]) RETURNS integer[]
    LANGUAGE plpgsql IMMUTABLE STRICT
    SET search_path TO 'pg_catalog'
    AS $$
declare
  tag text;
  hash bytea;
  hashes integer[] := '{}';
begin
  foreach tag in array tags loop
    hash := sha256(convert_to(tag, 'UTF8'));
    hashes := hashes || array[
      get_byte(hash, 0) % 16 * 256 + get_byte(hash, 1),
      get_byte(hash, 2) % 16 * 256 + get_byte(hash, 3),
      get_byte(hash, 4) % 16 * 256 + get_byte(hash, 5)
    ];
  end loop;
  return hashes;
end
$$;
CREATE FUNCTION workhorse.take_link_notices(since timestamp with time zone, moment timestamp with time zone, max_rows integer) RETURNS void
    LANGUAGE plpgsql
    AS $$
declare
  notice record;
  woken integer;
begin
  for notice in
    select id, job_id from workhorse.link_notice
    where noted_at >= since and case when locked then not workhorse.is_locked(job_id) else true end
    order by noted_at, id limit max_rows
  loop
    update workhorse.job_waiter
    set watched_id = null, check_at = moment
    where job_id = any (array(
      select job_id from workhorse.job_waiter where watched_id = notice.job_id
      order by job_id limit max_rows for update skip locked
    ));
    get diagnostics woken = row_count;
    delete from workhorse.link_notice
    where id = notice.id and not exists (select from workhorse.job_waiter where watched_id = notice.job_id);
    max_rows := max_rows - woken;
    exit when max_rows = 0;
  end loop;
end
$$;
CREATE FUNCTION workhorse.taken_over_by(of_job uuid) RETURNS TABLE(id uuid, redrive boolean, turn bigint)
    LANGUAGE sql STABLE
    AS $$
  select taker.*
  from (
    select job.newer_id, false, 9223372036854775807
    from workhorse.job
    where job.id = of_job and num_nulls(job.newer_id) = 0 and job.parent_id is null
    union all
    select cast(job_event.details ->> 'as' as uuid), job_event.kind = 'redriven', job_event.id
    from workhorse.job_event
    where job_event.job_id = of_job and job_event.kind in ('redriven', 'superseded')
  ) as taker
  where (select state in ('failed', 'superseded') from workhorse.job_outcome where job_id = of_job)
$$;
CREATE FUNCTION workhorse.try_lock_key(of_queue text, of_key text) RETURNS boolean
    LANGUAGE sql
    AS $$
select pg_try_advisory_xact_lock(workhorse.limit_lock(of_queue, of_key))
$$;
CREATE FUNCTION workhorse.unparked_jobs(of_queue text, max_jobs bigint) RETURNS TABLE(job_id uuid, type text, concurrency_key text, run_at timestamp with time zone)
    LANGUAGE sql STABLE
    AS $$
select ready.*
from (values (false), (true)) as kind (keyless)
cross join lateral (
  select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
  from workhorse.job_run
  where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = kind.keyless
    and -job_run.priority <= workhorse.last_claimed_rank()
  order by -job_run.priority, job_run.run_at, job_run.job_id
  limit max_jobs
) as ready
$$;
CREATE FUNCTION workhorse.value_hashes(document jsonb) RETURNS integer[]
    LANGUAGE plpgsql IMMUTABLE STRICT
    SET search_path TO 'pg_catalog'
    AS $_$
declare
  max_depth constant integer := 32;
  max_elements constant integer := 16;
  nodes jsonb[] := array[document];
  paths bigint[] := '{0}';
  next_nodes jsonb[];
  next_paths bigint[];
  node jsonb;
  members jsonb;
  hash bigint;
  hashes integer[] := '{}';
begin
  for depth in 0..max_depth loop
    next_nodes := '{}';
    next_paths := '{}';
    for place in 1..cardinality(nodes) loop
      node := nodes[place];
      case jsonb_typeof(node)
        when 'object' then
          members := jsonb_path_query_array(node, 'strict $.keyvalue()');
          for member in 0..jsonb_array_length(members) - 1 loop
            next_nodes := array_append(next_nodes, members -> member -> 'value');
            hash := hashtextextended(members -> member ->> 'key' collate "C", paths[place]);
            next_paths := array_append(next_paths, hash);
          end loop;
        when 'array' then
          if jsonb_array_length(node) > max_elements then
            node := '[null]';
          end if;
          for element in 0..jsonb_array_length(node) - 1 loop
            next_nodes := array_append(next_nodes, node -> element);
            next_paths := array_append(next_paths, paths[place]);
          end loop;
        else
          hash := jsonb_hash_extended(node, paths[place]);
          hashes := array_append(hashes, cast(hash & 65535 as integer));
          hashes := array_append(hashes, cast((hash >> 32) & 65535 as integer));
      end case;
    end loop;
    exit when cardinality(next_nodes) = 0;
    nodes := next_nodes;
    paths := next_paths;
  end loop;
  return hashes;
end
$_$;
CREATE FUNCTION workhorse.wait_was_caught(of_job uuid, error jsonb, step text, failed_at timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $_$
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
        exists (select from workhorse.checkpoint where job_id = of_job and stored_at > failed_at)
        or exists (select from workhorse.job_wait where job_id = of_job and kind <> 'child' and since > failed_at)
      )
  );
end
$_$;
CREATE FUNCTION workhorse.watch_job(of_job uuid, OUT watching boolean, OUT wake_queue text) RETURNS record
    LANGUAGE plpgsql
    AS $$
begin
  watching := exists (select from workhorse.job_run where job_id = of_job and watched);
  if not watching then
    update workhorse.job_run
    set watched = true
    where ctid = (select ctid from workhorse.job_run where job_id = of_job for no key update skip locked)
    returning case when state = 'ready' then queue end into wake_queue;
    watching := found;
  end if;
end
$$;
CREATE FUNCTION workhorse.with_relatives(jobs uuid[]) RETURNS uuid[]
    LANGUAGE plpgsql STABLE STRICT
    AS $$
declare
  low uuid := jobs[1];
  high uuid := jobs[1];
  some_have record;
begin
  if cardinality(jobs) > 1 then
    low := (select id from unnest(jobs) as given (id) order by id limit 1);
    high := (select id from unnest(jobs) as given (id) order by id desc limit 1);
  end if;
  select
    (select true from workhorse.job where parent_id between low and high order by parent_id limit 1) as children,
    (select true from workhorse.event where emitted_by between low and high order by emitted_by limit 1) as events,
    (select true from workhorse.job_link where waiter_id between low and high order by waiter_id limit 1) as links,
    (select true from workhorse.job_failure where job_id between low and high order by job_id limit 1) as failures,
    (select true from workhorse.job_origin where origin_id between low and high order by origin_id limit 1) as heirs,
    (select true from workhorse.job_origin where heir_id between low and high order by heir_id limit 1) as origins,
    (
      select workhorse.may_involve_redrives(jobs)
      from workhorse.job
      where redrive_request is not null
      order by redrive_request
      limit 1
    ) as redrives,
    (
      select true
      from workhorse.event
      where id between cast(left(cast(low as text), 19) || '0000-000000000000' as uuid)
        and cast(left(cast(high as text), 19) || 'ffff-ffffffffffff' as uuid)
      order by id
      limit 1
    ) as causes
  into some_have;
  if (
    some_have.children or some_have.events or some_have.links or some_have.failures or some_have.heirs
    or some_have.origins or some_have.redrives or some_have.causes
  ) is not true then
    return '{}';
  end if;
  return array(
    select given.id
    from unnest(jobs) as given (id)
    where case when some_have.children then (select true from workhorse.job where parent_id = given.id limit 1) end
      or case when some_have.events then (select true from workhorse.event where emitted_by = given.id limit 1) end
      or case when some_have.links
        then (select true from workhorse.job_link where waiter_id = given.id and own order by place limit 1)
      end
      or case when some_have.failures then (select true from workhorse.job_failure where job_id = given.id) end
      or case when some_have.heirs
        then (select true from workhorse.job_origin where origin_id = given.id order by marks limit 1)
      end
      or case when some_have.origins then (select true from workhorse.job_origin where heir_id = given.id limit 1) end
      or case when some_have.causes then workhorse.lasting_event(given.id) is not null end
      or case when some_have.redrives
        then (select redrive_of is not null from workhorse.job where id = given.id)
          or (select true from workhorse.job_event where job_id = given.id and kind = 'redriven' limit 1)
      end
  );
end
$$;
CREATE FUNCTION workhorse.without_type_ids(value jsonb) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE STRICT
    AS $$
declare
  member constant text := E'"@workhorse:(?:[^"\\\\]|\\\\.)*": "(?:[^"\\\\]|\\\\.)*"';
  written constant text := cast(value as text);
begin
  if strpos(written, '"@workhorse:') = 0 then
    return value;
  end if;
  return regexp_replace(regexp_replace(written, ', ' || member, '', 'g'), '[{]' || member || '(, )?', '{', 'g');
end
$$;
CREATE TABLE public.answer (
    request text NOT NULL,
    id uuid NOT NULL
);
CREATE TABLE workhorse.activity (
    minute timestamp with time zone NOT NULL,
    queue text NOT NULL,
    kind text NOT NULL,
    count bigint NOT NULL
)
WITH (fillfactor='70');
COMMENT ON TABLE workhorse.activity IS 'Counts by minute, queue and kind, to which each node adds its own once a minute. Kept for two hours.';
COMMENT ON COLUMN workhorse.activity.kind IS 'request.<mode>.<outcome>, attempt.<end>, or waited.<milliseconds> for attempts that started within that time after they were due.';
CREATE TABLE workhorse.awaited_event (
    awaited_at timestamp with time zone NOT NULL,
    job_id uuid NOT NULL,
    event text NOT NULL,
    type text NOT NULL
);
COMMENT ON TABLE workhorse.awaited_event IS 'The events that job types await. Such an event is kept while an older job of the type is unfinished.';
COMMENT ON COLUMN workhorse.awaited_event.awaited_at IS 'When a job began to wait. A type adds a row every 30 days.';
COMMENT ON COLUMN workhorse.awaited_event.job_id IS 'That job, which may be gone. It is in the key so that no handler waits for the open transaction of another.';
CREATE TABLE workhorse.bulk_action (
    id uuid NOT NULL,
    kind text NOT NULL,
    run_at timestamp with time zone,
    prepared_at timestamp with time zone NOT NULL,
    total bigint DEFAULT 0 NOT NULL,
    relatives bigint DEFAULT 0 NOT NULL,
    applied bigint DEFAULT 0 NOT NULL,
    skipped bigint DEFAULT 0 NOT NULL,
    criteria jsonb
);
COMMENT ON TABLE workhorse.bulk_action IS 'Actions on the jobs of a search, with their progress. They expire after a day.';
COMMENT ON COLUMN workhorse.bulk_action.run_at IS 'The target of a reschedule, or the latest start of the attempts that an abort ends.';
COMMENT ON COLUMN workhorse.bulk_action.criteria IS 'The arguments inQueue (the queue that was searched), toQueue and toPriority. The progress: counting, the position of an unfinished count; reached, the sort key of the last processed job; askedToStop, the number of applied jobs that were running. An erasure adds what a replaced job must still match, with tag, text and keys as salted hashes, and is null once all is done.';
CREATE TABLE workhorse.bulk_action_job (
    action_id uuid NOT NULL,
    turn bigint NOT NULL,
    place numeric NOT NULL,
    job_id uuid NOT NULL,
    replacements integer NOT NULL
);
COMMENT ON TABLE workhorse.bulk_action_job IS 'The counted jobs that a bulk action has yet to handle, in order.';
COMMENT ON COLUMN workhorse.bulk_action_job.turn IS 'Orders the jobs: the due time in microseconds, negative where the newest go first, corrected for jobs that wait for others.';
COMMENT ON COLUMN workhorse.bulk_action_job.place IS 'Orders jobs of the same due time, with the sign of turn.';
CREATE TABLE workhorse.checkpoint (
    job_id uuid NOT NULL,
    name text NOT NULL,
    seq integer NOT NULL,
    value jsonb,
    child_id uuid,
    stored_at timestamp with time zone NOT NULL,
    value_text text,
    fence bigint,
    failure_of text,
    CONSTRAINT checkpoint_value_ck CHECK (((value IS NULL) = (child_id IS NOT NULL)))
);
COMMENT ON TABLE workhorse.checkpoint IS 'Values that handlers computed once, and children that they started. Stored once per job and name.';
COMMENT ON COLUMN workhorse.checkpoint.child_id IS 'The child that was started, known also after it was purged; null for a value.';
COMMENT ON COLUMN workhorse.checkpoint.value_text IS 'The value as it was written, if it may hold a map, whose order jsonb does not keep.';
COMMENT ON COLUMN workhorse.checkpoint.fence IS 'That of the attempt that stored the step; null if an earlier release did.';
COMMENT ON COLUMN workhorse.checkpoint.failure_of IS 'The step whose work threw the exception in value; null for any other row. The name then also has the number of the try.';
CREATE TABLE workhorse.databasechangelog (
    id character varying(255) NOT NULL,
    author character varying(255) NOT NULL,
    filename character varying(255) NOT NULL,
    dateexecuted timestamp without time zone NOT NULL,
    orderexecuted integer NOT NULL,
    exectype character varying(10) NOT NULL,
    md5sum character varying(35),
    description character varying(255),
    comments character varying(255),
    tag character varying(255),
    liquibase character varying(20),
    contexts character varying(255),
    labels character varying(255),
    deployment_id character varying(10)
);
CREATE TABLE workhorse.databasechangeloglock (
    id integer NOT NULL,
    locked boolean NOT NULL,
    lockgranted timestamp without time zone,
    lockedby character varying(255)
);
CREATE TABLE workhorse.declaration (
    kind text NOT NULL,
    name text NOT NULL,
    value jsonb NOT NULL,
    declared_by text NOT NULL,
    declared_at timestamp with time zone NOT NULL,
    declared_until timestamp with time zone NOT NULL
);
COMMENT ON TABLE workhorse.declaration IS 'What some nodes declare, and all nodes obey. The kinds listener and handler-retention are named by job type, and ordered-queue by queue. Of the kind retention, the longest of each subject applies.';
COMMENT ON COLUMN workhorse.declaration.declared_by IS 'The name and the active profiles of the application that declares it. For a setting, also whether its nodes run jobs; empty if any worker may end it.';
COMMENT ON COLUMN workhorse.declaration.declared_at IS 'When it was first declared as it is now.';
COMMENT ON COLUMN workhorse.declaration.declared_until IS 'Nodes that declare it as it is now extend this time. It still applies afterwards, but other nodes may then change or end it.';
CREATE TABLE workhorse.event (
    id uuid NOT NULL,
    name text NOT NULL,
    payload jsonb NOT NULL,
    emitted_at timestamp with time zone NOT NULL,
    key_hash bytea,
    key_preview text,
    key_length smallint,
    dispatched_to text,
    dispatched_at timestamp with time zone,
    trace_context jsonb,
    emitted_by uuid,
    job_id uuid,
    audit jsonb,
    discardable boolean,
    secret_tag bytea,
    concurrency_key text,
    concurrency_key_hash bytea,
    CONSTRAINT event_key_ck CHECK (((key_hash IS NULL) OR ((octet_length(key_hash) = 32) AND (key_preview IS NOT NULL) AND (key_length IS NOT NULL))))
);
COMMENT ON TABLE workhorse.event IS 'Emitted events: pending while dispatched_at is null, then kept for the sake of their keys.';
COMMENT ON COLUMN workhorse.event.key_hash IS 'Hash over space, event name and dedupe key; null without a key.';
COMMENT ON COLUMN workhorse.event.dispatched_to IS 'The last subscriber, by type, that was looked at; null before the first.';
COMMENT ON COLUMN workhorse.event.trace_context IS 'The trace it was emitted in, passed on to its jobs; null for none.';
COMMENT ON COLUMN workhorse.event.emitted_by IS 'The job that emitted the event through its context; null for any other event.';
COMMENT ON COLUMN workhorse.event.job_id IS 'The job that a signal is addressed to; null for any other event. A signal has dispatched_at = infinity, so no node dispatches or prunes it.';
COMMENT ON COLUMN workhorse.event.audit IS 'Who sent a signal, and why.';
COMMENT ON COLUMN workhorse.event.discardable IS 'Whether a signal is discarded if its handler cannot read it.';
COMMENT ON COLUMN workhorse.event.secret_tag IS 'Identifies the secret that its key was hashed with; null for a signal, and for a key that an earlier release stored.';
COMMENT ON COLUMN workhorse.event.concurrency_key IS 'The concurrency key for the jobs of its subscribers; null for none, and once they all have it.';
COMMENT ON COLUMN workhorse.event.concurrency_key_hash IS 'Hash over its dedupe key and its concurrency key, which tells a repeat from the event of another customer; null unless it has both.';
CREATE TABLE workhorse.failure_handler (
    type text NOT NULL,
    failure_type text NOT NULL,
    options jsonb NOT NULL,
    declared_at timestamp with time zone NOT NULL,
    on_cancel boolean DEFAULT false NOT NULL
);
COMMENT ON TABLE workhorse.failure_handler IS 'Job types that have a failure handler: each of their final failures becomes a job of failure_type.';
COMMENT ON COLUMN workhorse.failure_handler.declared_at IS 'When a node that has the failure handler last started.';
COMMENT ON COLUMN workhorse.failure_handler.on_cancel IS 'Whether a job that is cancelled after it has stored a step gets a failure job, too.';
CREATE TABLE workhorse.follow_up (
    id bigint NOT NULL,
    job_id uuid NOT NULL,
    kind text NOT NULL,
    noted_at timestamp with time zone DEFAULT workhorse.clock() NOT NULL,
    CONSTRAINT follow_up_kind_ck CHECK ((kind = ANY (ARRAY['wake'::text, 'cancel-children'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');
COMMENT ON TABLE workhorse.follow_up IS 'Jobs to look at: those that may have nothing left to wait for, and those whose children are to be cancelled.';
COMMENT ON COLUMN workhorse.follow_up.noted_at IS 'When it was added; -infinity if that was before schema version 3.';
ALTER TABLE workhorse.follow_up ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME workhorse.follow_up_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE workhorse.job_event (
    id bigint NOT NULL,
    job_id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    kind text NOT NULL,
    attempt smallint,
    details jsonb
);
COMMENT ON TABLE workhorse.job_event IS 'Errors of attempts, expired leases, releases and what people did, in order. The note that a job was purged outlives it.';
ALTER TABLE workhorse.job_event ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME workhorse.job_event_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE workhorse.job_failure (
    job_id uuid NOT NULL,
    failure_job_id uuid NOT NULL,
    compensated_at timestamp with time zone
);
COMMENT ON TABLE workhorse.job_failure IS 'Links a job to the failure job of its latest final failure. A failure job names its dead letter in its options, as failureOf.';
COMMENT ON COLUMN workhorse.job_failure.compensated_at IS 'When the failure handler recorded that it had undone steps; null if it has not.';
CREATE TABLE workhorse.job_link (
    waiter_id uuid NOT NULL,
    place integer NOT NULL,
    job_id uuid NOT NULL,
    kind text NOT NULL,
    own boolean NOT NULL,
    ended text
);
COMMENT ON TABLE workhorse.job_link IS 'The prerequisites of each waiter.';
CREATE TABLE workhorse.job_origin (
    origin_id uuid NOT NULL,
    marks bigint[] NOT NULL,
    heir_id uuid NOT NULL,
    queue text,
    type text,
    key_scope text
);
COMMENT ON TABLE workhorse.job_origin IS 'Leads an erasure to the relatives of a job that was removed or replaced, or has lost its key. A row goes with its heir.';
COMMENT ON COLUMN workhorse.job_origin.origin_id IS 'The job or event whose erasure reaches the heir.';
COMMENT ON COLUMN workhorse.job_origin.marks IS 'Hashes of the tags and keys that the origin had, salted with its id; empty if the row only links the two.';
COMMENT ON COLUMN workhorse.job_origin.heir_id IS 'The nearest job or event that is still stored; the origin itself if that has only lost its key.';
COMMENT ON COLUMN workhorse.job_origin.queue IS 'The queue of the origin; null, like its type, if the row only links the two.';
CREATE TABLE workhorse.job_outcome (
    job_id uuid NOT NULL,
    state text NOT NULL,
    attempt smallint NOT NULL,
    result jsonb,
    error jsonb,
    started_at timestamp with time zone,
    finished_at timestamp with time zone NOT NULL,
    keep_until timestamp with time zone,
    error_type text GENERATED ALWAYS AS ((error ->> 'type'::text)) STORED,
    dismissed boolean DEFAULT false NOT NULL,
    taken_over boolean DEFAULT false NOT NULL,
    successor_succeeded boolean DEFAULT false NOT NULL,
    closed_at timestamp with time zone,
    CONSTRAINT job_outcome_state_ck CHECK ((state = ANY (ARRAY['succeeded'::text, 'failed'::text, 'cancelled'::text, 'superseded'::text])))
);
COMMENT ON TABLE workhorse.job_outcome IS 'Finished jobs. The failed ones are the dead letters; a superseded one has failed because a newer job took its place.';
COMMENT ON COLUMN workhorse.job_outcome.keep_until IS 'How long its handler keeps the job; null for the retention of its state.';
COMMENT ON COLUMN workhorse.job_outcome.error_type IS 'The class of the exception that a failed job ended with; null for none.';
COMMENT ON COLUMN workhorse.job_outcome.dismissed IS 'Whether an operator decided that this dead letter needs no attention.';
COMMENT ON COLUMN workhorse.job_outcome.taken_over IS 'Whether maintenance has seen that a redrive or a newer job took over from this dead letter, so that counts skip it.';
COMMENT ON COLUMN workhorse.job_outcome.successor_succeeded IS 'Whether retention has removed a job that took over from this one, after that work had succeeded.';
COMMENT ON COLUMN workhorse.job_outcome.closed_at IS 'When this dead letter was dismissed, or another job took over. Null until maintenance has copied it from the history.';
CREATE TABLE workhorse.job_progress (
    job_id uuid NOT NULL,
    fence bigint NOT NULL,
    value jsonb,
    stored_at timestamp with time zone,
    log jsonb
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.job_progress IS 'The latest progress of jobs whose handlers tell it.';
COMMENT ON COLUMN workhorse.job_progress.stored_at IS 'When value was stored. Both are null if there is only a log.';
COMMENT ON COLUMN workhorse.job_progress.log IS 'The last lines of the latest attempt that has logged any, if its handler always keeps its log.';
CREATE TABLE workhorse.job_run (
    job_id uuid NOT NULL,
    queue text NOT NULL,
    type text NOT NULL,
    state workhorse.run_state NOT NULL,
    priority smallint NOT NULL,
    concurrency_key text,
    run_at timestamp with time zone NOT NULL,
    attempt smallint DEFAULT 0 NOT NULL,
    fence bigint DEFAULT 0 NOT NULL,
    worker uuid,
    started_at timestamp with time zone,
    lease_until timestamp with time zone,
    cancel_request jsonb,
    suspended boolean DEFAULT false NOT NULL,
    ahead boolean DEFAULT false NOT NULL,
    crashes smallint DEFAULT 0 NOT NULL,
    after_id uuid,
    next_id uuid,
    holds_key boolean DEFAULT false NOT NULL,
    placed_at timestamp with time zone,
    place_id uuid,
    purge_request jsonb,
    schedule text,
    watched boolean DEFAULT false NOT NULL
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', autovacuum_analyze_scale_factor='0.05');
COMMENT ON TABLE workhorse.job_run IS 'Live jobs: scheduled, ready, running or waiting. A job has either a row here or one in job_outcome.';
COMMENT ON COLUMN workhorse.job_run.attempt IS 'How many attempts have started.';
COMMENT ON COLUMN workhorse.job_run.fence IS 'Raised by every claim and recovery; a write that carries an older one is refused.';
COMMENT ON COLUMN workhorse.job_run.lease_until IS 'Not indexed, so that heartbeats rewrite no index.';
COMMENT ON COLUMN workhorse.job_run.cancel_request IS 'Who asked for a running job to be cancelled, and why; null for nobody.';
COMMENT ON COLUMN workhorse.job_run.suspended IS 'Whether the last attempt was suspended, so that the next claim goes on with it.';
COMMENT ON COLUMN workhorse.job_run.ahead IS 'Whether the job was claimed ahead of a free slot and is not known to have begun.';
COMMENT ON COLUMN workhorse.job_run.crashes IS 'How many nodes have died while they had the job, since it was last suspended.';
COMMENT ON COLUMN workhorse.job_run.after_id IS 'The started job of the same key that must end first; null for none. Such a job is waiting, however long it is due.';
COMMENT ON COLUMN workhorse.job_run.next_id IS 'The job that waits for this one to end; null for none. A job that has one is not retried.';
COMMENT ON COLUMN workhorse.job_run.holds_key IS 'Whether the job was started in an ordered queue, so that no other job of its key starts before it ends.';
COMMENT ON COLUMN workhorse.job_run.placed_at IS 'When the job joined its concurrency key. Its place in an ordered queue is the later of this and run_at.';
COMMENT ON COLUMN workhorse.job_run.place_id IS 'The request that gave the job its place, which orders places of the same time. Null means job_id.';
COMMENT ON COLUMN workhorse.job_run.purge_request IS 'Who purged the queue while the job was claimed ahead, and why. It applies unless the handler begins.';
COMMENT ON COLUMN workhorse.job_run.schedule IS 'The recurring job that a retried or redriven occurrence must not overlap with; null for any other job. While it is held, after_id is its own id.';
COMMENT ON COLUMN workhorse.job_run.watched IS 'Whether a waiter must be checked when this job ends.';
CREATE TABLE workhorse.job_statistics (
    id smallint NOT NULL,
    taken_at timestamp with time zone NOT NULL,
    content jsonb NOT NULL,
    CONSTRAINT job_statistics_one_ck CHECK ((id = 1))
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.job_statistics IS 'The latest counts for the meters, one row.';
CREATE TABLE workhorse.job_wait (
    job_id uuid NOT NULL,
    name text NOT NULL,
    kind text NOT NULL,
    seq integer NOT NULL,
    fence bigint NOT NULL,
    since timestamp with time zone NOT NULL,
    until timestamp with time zone,
    child_id uuid,
    event text,
    filter jsonb,
    emitted_from timestamp with time zone,
    ended_at timestamp with time zone,
    event_id uuid,
    value jsonb,
    check_from text,
    strict boolean DEFAULT true NOT NULL,
    answer_schema text,
    after_rollback boolean,
    question jsonb,
    question_id uuid,
    CONSTRAINT job_wait_child_ck CHECK (((kind = 'child'::text) = (child_id IS NOT NULL))),
    CONSTRAINT job_wait_event_ck CHECK (((kind = 'event'::text) = ((event IS NOT NULL) AND (filter IS NOT NULL) AND (emitted_from IS NOT NULL)))),
    CONSTRAINT job_wait_kind_ck CHECK ((kind = ANY (ARRAY['sleep'::text, 'child'::text, 'event'::text]))),
    CONSTRAINT job_wait_match_ck CHECK (((event_id IS NULL) OR ((kind = 'event'::text) AND (ended_at IS NOT NULL))))
);
COMMENT ON TABLE workhorse.job_wait IS 'What suspended jobs wait for, and have waited for.';
COMMENT ON COLUMN workhorse.job_wait.fence IS 'That of the attempt that was suspended. The waits in force are those with the fence of the run.';
COMMENT ON COLUMN workhorse.job_wait.until IS 'When the wait is over at the latest; null for no limit.';
COMMENT ON COLUMN workhorse.job_wait.emitted_from IS 'Events emitted before do not count; the time the job was accepted.';
COMMENT ON COLUMN workhorse.job_wait.ended_at IS 'When an event matched or time ran out, whichever was first; not kept for sleeps and for children that ended.';
COMMENT ON COLUMN workhorse.job_wait.event_id IS 'The event that matched; null if time ran out.';
COMMENT ON COLUMN workhorse.job_wait.check_from IS 'In the first wait of a job by name: the child that the last wake-up found live. The next one starts there.';
COMMENT ON COLUMN workhorse.job_wait.strict IS 'Whether a child that ended after the timeout is late; false for waits stored before schema version 3.';
COMMENT ON COLUMN workhorse.job_wait.answer_schema IS 'The JSON Schema of the awaited signal, as text to keep the order of its members; null if the type was not described, and once the wait is decided.';
COMMENT ON COLUMN workhorse.job_wait.after_rollback IS 'Whether a step before the wait was rolled back and not taken again, so that it is new whenever the job wakes.';
COMMENT ON COLUMN workhorse.job_wait.question IS 'What the handler has asked; null for a wait without a question.';
COMMENT ON COLUMN workhorse.job_wait.question_id IS 'Identifies the question. Its answer is the signal in event.';
CREATE TABLE workhorse.key_limit (
    period_ms bigint,
    override_period_ms bigint,
    override_until timestamp with time zone,
    concurrency integer,
    starts integer,
    override_concurrency integer,
    override_starts integer,
    concurrency_key text NOT NULL,
    queue text NOT NULL,
    audit jsonb,
    override_audit jsonb
);
COMMENT ON TABLE workhorse.key_limit IS 'The limits of one concurrency key in a queue, and an override of them. A null limit falls back on the next.';
COMMENT ON COLUMN workhorse.key_limit.override_until IS 'When the override ends, which may be infinity; null if there is none. Claims compare it with the clock.';
COMMENT ON COLUMN workhorse.key_limit.audit IS 'Who set the limits, why and when; null if only the override is set.';
CREATE TABLE workhorse.key_secret (
    id smallint DEFAULT 1 NOT NULL,
    generated bytea DEFAULT sha256(((uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())) || uuid_send(gen_random_uuid()))) NOT NULL,
    check_value bytea,
    wraps boolean DEFAULT false NOT NULL,
    known_tags bytea[],
    upgraded boolean DEFAULT true NOT NULL,
    CONSTRAINT key_secret_one_ck CHECK ((id = 1))
);
COMMENT ON TABLE workhorse.key_secret IS 'The secret that keys are hashed with, one row.';
COMMENT ON COLUMN workhorse.key_secret.generated IS 'The secret of applications that bring none of their own.';
COMMENT ON COLUMN workhorse.key_secret.check_value IS 'Shows nodes with another secret that they have another; null until the first node starts.';
COMMENT ON COLUMN workhorse.key_secret.wraps IS 'Whether the schema began as version 0: a key is hashed as that version did, and the result again with the generated secret.';
COMMENT ON COLUMN workhorse.key_secret.known_tags IS 'The tags of the current secret and of those that it replaced. A node does not start if it finds a key with another tag; null turns that check off.';
COMMENT ON COLUMN workhorse.key_secret.upgraded IS 'Whether an earlier release has used the schema. Only then are keys also looked up in their older forms.';
CREATE TABLE workhorse.link_notice (
    id bigint NOT NULL,
    job_id uuid NOT NULL,
    locked boolean DEFAULT false NOT NULL,
    noted_at timestamp with time zone DEFAULT workhorse.clock() NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000');
COMMENT ON TABLE workhorse.link_notice IS 'Watched jobs that have ended, until their waiters are due for a check.';
COMMENT ON COLUMN workhorse.link_notice.locked IS 'Whether a check found the job locked, so the notice applies once it is free.';
COMMENT ON COLUMN workhorse.link_notice.noted_at IS 'When it was added; -infinity if that was before schema version 3.';
ALTER TABLE workhorse.link_notice ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME workhorse.link_notice_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE workhorse.worker (
    id uuid NOT NULL,
    name text NOT NULL,
    queues text[] NOT NULL,
    types text[] NOT NULL,
    max_attempts jsonb NOT NULL,
    cancelled_retention_ms jsonb NOT NULL,
    slots integer NOT NULL,
    started_at timestamp with time zone NOT NULL,
    alive_until timestamp with time zone NOT NULL,
    reports_returns boolean DEFAULT false NOT NULL,
    queue_limits jsonb,
    failed_retention_ms jsonb,
    batch_linger jsonb,
    version text,
    timeouts_ms jsonb,
    long_calls jsonb,
    batch_types text[],
    parks_jobs boolean,
    application_version text,
    workload jsonb,
    transactional_types text[],
    batch_sizes jsonb,
    obeys_key_limits boolean
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.worker IS 'Nodes that run jobs. A node whose alive_until has passed is gone.';
COMMENT ON COLUMN workhorse.worker.max_attempts IS 'How many attempts its handlers give their jobs, by type; types that leave it to the default are absent.';
COMMENT ON COLUMN workhorse.worker.cancelled_retention_ms IS 'How long its handlers keep cancelled jobs, by type; types that leave it to the default are absent.';
COMMENT ON COLUMN workhorse.worker.reports_returns IS 'Whether the node deletes its rows of lingering_handler. Nodes of schema version 1 do not, so theirs do not count.';
COMMENT ON COLUMN workhorse.worker.queue_limits IS 'The configured limits, by queue; null for a node of schema version 1.';
COMMENT ON COLUMN workhorse.worker.failed_retention_ms IS 'How long its handlers keep failed jobs, by type; types that use the default are left out.';
COMMENT ON COLUMN workhorse.worker.batch_linger IS 'The size and lingerMs of its batch handlers that linger, by type; null for a node before schema version 3.';
COMMENT ON COLUMN workhorse.worker.version IS 'The version of Workhorse on the node; null for 0.3.0 and earlier.';
COMMENT ON COLUMN workhorse.worker.timeouts_ms IS 'The execution timeouts of its handlers that have one, by type; null for a node before schema version 5.';
COMMENT ON COLUMN workhorse.worker.long_calls IS 'Where its lingering and slow handlers are, by queue and type; null for none, and before schema version 6.';
COMMENT ON COLUMN workhorse.worker.batch_types IS 'The types that it handles in batches; null for a node before schema version 6.';
COMMENT ON COLUMN workhorse.worker.parks_jobs IS 'Null for a node before schema version 7, which ignores part_pause.';
COMMENT ON COLUMN workhorse.worker.application_version IS 'The version of the application on the node; null if it has none, and before schema version 7.';
COMMENT ON COLUMN workhorse.worker.workload IS 'Its slots, its busy slots and its recent attempts by type, as of its last heartbeat; null before schema version 7.';
COMMENT ON COLUMN workhorse.worker.transactional_types IS 'The types whose handlers have transactional = true; null for a node before schema version 7.';
COMMENT ON COLUMN workhorse.worker.batch_sizes IS 'How many jobs its batch handlers take in one call, by type; null for a node before schema version 7.';
COMMENT ON COLUMN workhorse.worker.obeys_key_limits IS 'Null for a node before schema version 9, which obeys key_limit only where its queue has such a limit per key.';
CREATE VIEW workhorse.live_lingering_handler AS
 SELECT lingering_handler.job_id,
    lingering_handler.fence,
    lingering_handler.worker,
    lingering_handler.queue,
    lingering_handler.type,
    lingering_handler.concurrency_key,
    lingering_handler.key_hash,
    lingering_handler.schedule,
    lingering_handler.cause,
    lingering_handler.since
   FROM workhorse.lingering_handler
  WHERE ((lingering_handler.cause <> 'released'::text) AND ( SELECT worker.reports_returns
           FROM workhorse.worker
          WHERE (worker.id = lingering_handler.worker)));
CREATE TABLE workhorse.longest_run (
    run_ms bigint NOT NULL,
    noted_at timestamp with time zone NOT NULL,
    type text NOT NULL,
    succeeded boolean DEFAULT true NOT NULL
);
COMMENT ON TABLE workhorse.longest_run IS 'The longest that a handler of each job type has run before it succeeded or began to wait.';
COMMENT ON COLUMN workhorse.longest_run.noted_at IS 'When run_ms was set. After 35 days, the next run may halve it, so that one outlier does not count for ever.';
COMMENT ON COLUMN workhorse.longest_run.succeeded IS 'False while handlers of the type have only begun to wait. Nodes before schema version 7 do not tell that apart.';
CREATE TABLE workhorse.node_setup (
    id uuid NOT NULL,
    reported_at timestamp with time zone NOT NULL,
    valid_until timestamp with time zone NOT NULL,
    succeeded_ms bigint NOT NULL,
    failed_ms bigint NOT NULL,
    cancelled_ms bigint NOT NULL,
    events_ms bigint NOT NULL,
    runs_jobs boolean NOT NULL,
    name text NOT NULL,
    warning_names text[] NOT NULL,
    warning_texts text[] NOT NULL
);
COMMENT ON TABLE workhorse.node_setup IS 'The retention and the set-up warnings of each running node, with or without a worker. Only the page reads it.';
COMMENT ON COLUMN workhorse.node_setup.id IS 'Not the id in the table worker.';
COMMENT ON COLUMN workhorse.node_setup.valid_until IS 'When the node counts as gone unless it reports again.';
COMMENT ON COLUMN workhorse.node_setup.events_ms IS 'How long the node keeps dispatched events. The other columns in ms say the same for finished jobs.';
COMMENT ON COLUMN workhorse.node_setup.warning_texts IS 'One for each element of warning_names.';
CREATE TABLE workhorse.part_pause (
    id uuid NOT NULL,
    queue text NOT NULL,
    type text NOT NULL,
    concurrency_key text NOT NULL,
    rank smallint NOT NULL,
    paused_at timestamp with time zone NOT NULL,
    until timestamp with time zone NOT NULL,
    source text NOT NULL,
    paused_by text NOT NULL,
    reason text NOT NULL
);
COMMENT ON TABLE workhorse.part_pause IS 'Pauses of one type, one concurrency key, or both, in a queue. An empty type or key matches all jobs.';
COMMENT ON COLUMN workhorse.part_pause.id IS 'Names the pause without its key.';
COMMENT ON COLUMN workhorse.part_pause.rank IS 'Its parked jobs have the negated value in job_run.priority, which is below the priorities that claims read.';
COMMENT ON COLUMN workhorse.part_pause.until IS 'When a worker may delete the row. Claims obey it until then.';
CREATE TABLE workhorse.queue_control (
    queue text NOT NULL,
    paused_at timestamp with time zone NOT NULL,
    paused_by text NOT NULL,
    reason text NOT NULL,
    source text DEFAULT 'operator'::text NOT NULL,
    until timestamp with time zone DEFAULT 'infinity'::timestamp with time zone NOT NULL,
    breaker_reason text,
    probe_at timestamp with time zone,
    probes integer DEFAULT 0 NOT NULL,
    probed uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    probe_fence bigint,
    returned_probe_id uuid
);
COMMENT ON TABLE workhorse.queue_control IS 'Paused queues: none of their jobs is claimed until they are resumed.';
COMMENT ON COLUMN workhorse.queue_control.source IS 'Who set until: an operator, a handler, or the breaker, which sets a time that has passed.';
COMMENT ON COLUMN workhorse.queue_control.until IS 'When the pause ends, unless the breaker is open. No job probes before it.';
COMMENT ON COLUMN workhorse.queue_control.breaker_reason IS 'Why the breaker opened.';
COMMENT ON COLUMN workhorse.queue_control.probe_at IS 'When the next job may probe; null while the breaker is closed.';
COMMENT ON COLUMN workhorse.queue_control.probes IS 'How often the wait between probes has doubled.';
COMMENT ON COLUMN workhorse.queue_control.probed IS 'The jobs that probed last, the latest first. The next probe is another job if there is one.';
COMMENT ON COLUMN workhorse.queue_control.probe_fence IS 'The fence of the latest probe, which runs as long as it has its lease.';
COMMENT ON COLUMN workhorse.queue_control.returned_probe_id IS 'The latest probe that neither failed nor closed the breaker. The next one waits until its result is recorded.';
CREATE TABLE workhorse.queue_override (
    queue text NOT NULL,
    limits jsonb,
    changes jsonb NOT NULL
);
COMMENT ON TABLE workhorse.queue_override IS 'Limits that operators have set in place of the configured ones; null after a reset.';
CREATE VIEW workhorse.ready_by_key AS
 SELECT job_run.ctid AS row_id,
    job_run.job_id,
    job_run.queue,
    job_run.type,
    job_run.run_at,
    (- job_run.priority) AS rank,
        CASE job_run.state
            WHEN 'ready'::text THEN job_run.concurrency_key
            ELSE NULL::text
        END AS key
   FROM workhorse.job_run
  WHERE ((
        CASE job_run.state
            WHEN 'ready'::text THEN job_run.concurrency_key
            ELSE NULL::text
        END IS NOT NULL) AND ((- job_run.priority) <= workhorse.last_claimed_rank()));
CREATE TABLE workhorse.recurring_job (
    name text NOT NULL,
    type text NOT NULL,
    queue text NOT NULL,
    payload jsonb NOT NULL,
    priority smallint NOT NULL,
    concurrency_key text,
    tags text[],
    options jsonb NOT NULL,
    cron text,
    every_s integer,
    zone text NOT NULL,
    overlap boolean NOT NULL,
    catch_up boolean NOT NULL,
    declared_by uuid,
    declared_until timestamp with time zone,
    next_at timestamp with time zone,
    run_now jsonb,
    last_at timestamp with time zone,
    last_job_id uuid,
    skipped bigint DEFAULT 0 NOT NULL,
    skipped_at timestamp with time zone,
    unsuccessful_since timestamp with time zone,
    paused jsonb,
    fixed_delay boolean DEFAULT false NOT NULL,
    last_ended_at timestamp with time zone,
    runs_from timestamp with time zone,
    runs_until timestamp with time zone,
    CONSTRAINT recurring_job_declared_ck CHECK (((declared_by IS NULL) = (declared_until IS NULL))),
    CONSTRAINT recurring_job_times_ck CHECK (((cron IS NULL) <> (every_s IS NULL)))
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.recurring_job IS 'Recurring jobs, declared by the code or made at run time.';
COMMENT ON COLUMN workhorse.recurring_job.zone IS 'The time zone. With a fixed delay, a start or an end, a remark follows, so that nodes of version 3 or earlier do not know the zone and skip the row.';
COMMENT ON COLUMN workhorse.recurring_job.declared_by IS 'The node whose declaration counts; null for one that was made at run time.';
COMMENT ON COLUMN workhorse.recurring_job.declared_until IS 'When the declaration of another node may take its place, unless that node renews it.';
COMMENT ON COLUMN workhorse.recurring_job.next_at IS 'The next planned time; with a fixed delay, when to look again. Null while it is paused and once it has ended.';
COMMENT ON COLUMN workhorse.recurring_job.run_now IS 'Who wants it to run at once, and why; null for nobody.';
COMMENT ON COLUMN workhorse.recurring_job.last_at IS 'The planned time of the last job; what is planned after it and before the next one was skipped or missed.';
COMMENT ON COLUMN workhorse.recurring_job.unsuccessful_since IS 'The planned time of the first occurrence since the last success; null if the last one succeeded.';
COMMENT ON COLUMN workhorse.recurring_job.paused IS 'Who paused it, when and why; null if it is not paused.';
COMMENT ON COLUMN workhorse.recurring_job.fixed_delay IS 'Whether every_s counts from the end of the last run.';
COMMENT ON COLUMN workhorse.recurring_job.last_ended_at IS 'The time that a fixed delay counts from, once a node has noticed the end of the last run.';
COMMENT ON COLUMN workhorse.recurring_job.runs_from IS 'No run is planned before it, and an interval counts from it.';
COMMENT ON COLUMN workhorse.recurring_job.runs_until IS 'No run is planned after it.';
CREATE TABLE workhorse.removed_recurring_job (
    name text NOT NULL,
    last_job_id uuid NOT NULL
);
COMMENT ON TABLE workhorse.removed_recurring_job IS 'The last jobs of removed recurring jobs, so that a new one of the same name does not overlap with them.';
CREATE TABLE workhorse.shared_look (
    begun_at timestamp with time zone NOT NULL,
    taken_at timestamp with time zone,
    name text NOT NULL,
    role text NOT NULL,
    content text
);
COMMENT ON TABLE workhorse.shared_look IS 'The issues of a large incident, which one node reads for all. A cache that holds no data of jobs.';
COMMENT ON COLUMN workhorse.shared_look.begun_at IS 'When a node last began to read. It may not have finished.';
COMMENT ON COLUMN workhorse.shared_look.taken_at IS 'When the read that gave the content began.';
COMMENT ON COLUMN workhorse.shared_look.role IS 'The database user, since not all may see what holds vacuum back.';
CREATE TABLE workhorse.start_log (
    queue text NOT NULL,
    concurrency_key text NOT NULL,
    at timestamp with time zone NOT NULL,
    earlier bigint NOT NULL,
    starts integer NOT NULL,
    keep_until timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05');
COMMENT ON TABLE workhorse.start_log IS 'Recent starts of queues and concurrency keys that have a rate limit, one row for each claim.';
COMMENT ON COLUMN workhorse.start_log.concurrency_key IS 'Empty for the queue itself.';
COMMENT ON COLUMN workhorse.start_log.earlier IS 'How many starts the log had counted for the queue or key before these.';
COMMENT ON COLUMN workhorse.start_log.keep_until IS 'When these starts no longer count for the rate of the node that made them.';
CREATE TABLE workhorse.start_rate (
    queue text NOT NULL,
    concurrency_key text NOT NULL,
    full_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.start_rate IS 'Queues and concurrency keys whose starts within a time are limited. One without a row has not used up anything.';
COMMENT ON COLUMN workhorse.start_rate.concurrency_key IS 'Empty for the queue itself.';
COMMENT ON COLUMN workhorse.start_rate.full_at IS 'When as many jobs may start at once as within a whole period.';
CREATE TABLE workhorse.subscription (
    event text NOT NULL,
    type text NOT NULL,
    queue text NOT NULL,
    filter jsonb,
    payload_fields text[],
    options jsonb NOT NULL,
    declared_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    ended_by text,
    end_reason text,
    declared_until timestamp with time zone,
    CONSTRAINT subscription_end_ck CHECK ((((ended_at IS NULL) = (ended_by IS NULL)) AND ((ended_at IS NULL) = (end_reason IS NULL)))),
    CONSTRAINT subscription_filter_ck CHECK ((jsonb_typeof(filter) = 'object'::text))
);
COMMENT ON TABLE workhorse.subscription IS 'Job types that subscribe to events: each event becomes one job of each.';
COMMENT ON COLUMN workhorse.subscription.filter IS 'JSON pointers and the values the payload must have there; null for every event.';
COMMENT ON COLUMN workhorse.subscription.payload_fields IS 'The members of the payload that are passed on; null for the whole payload.';
COMMENT ON COLUMN workhorse.subscription.declared_at IS 'When it was first declared as it is now.';
COMMENT ON COLUMN workhorse.subscription.declared_until IS 'Nodes that declare it as it is now extend this time. Once it has passed, a worker that declares it otherwise replaces it.';
CREATE TABLE workhorse.type_history (
    at timestamp with time zone NOT NULL,
    accepted bigint NOT NULL,
    repeated bigint NOT NULL,
    succeeded bigint NOT NULL,
    failed bigint NOT NULL,
    failed_attempts bigint NOT NULL,
    postponements bigint NOT NULL,
    minutes smallint NOT NULL,
    type text NOT NULL,
    waits numeric NOT NULL,
    runs numeric NOT NULL,
    errors jsonb,
    CONSTRAINT type_history_minutes_ck CHECK ((minutes = ANY (ARRAY[1, 60])))
);
COMMENT ON TABLE workhorse.type_history IS 'Figures by job type, to which each node adds its own once a minute. Kept for eight days.';
COMMENT ON COLUMN workhorse.type_history.minutes IS 'How long the row lasts from at. Maintenance moves old minutes into their hour, so no two rows count the same thing.';
COMMENT ON COLUMN workhorse.type_history.type IS 'Empty for the types beyond the 1,000 that a node tells apart.';
COMMENT ON COLUMN workhorse.type_history.waits IS 'A histogram of the times from due to started, with twelve digits for each bucket. The last twelve count times below 1 ms; four buckets follow for each doubling.';
COMMENT ON COLUMN workhorse.type_history.runs IS 'A histogram of how long handlers ran, in the form of waits.';
COMMENT ON COLUMN workhorse.type_history.errors IS 'How often each of up to ten classes of errors occurred; the empty name counts the others. Null without errors.';
ALTER TABLE ONLY public.answer
    ADD CONSTRAINT answer_pkey PRIMARY KEY (request);
ALTER TABLE ONLY workhorse.activity
    ADD CONSTRAINT activity_pk PRIMARY KEY (minute, queue, kind);
ALTER TABLE ONLY workhorse.awaited_event
    ADD CONSTRAINT awaited_event_pk PRIMARY KEY (event, type, job_id, awaited_at);
ALTER TABLE ONLY workhorse.bulk_action_job
    ADD CONSTRAINT bulk_action_job_pk PRIMARY KEY (action_id, turn, place, job_id);
ALTER TABLE ONLY workhorse.bulk_action
    ADD CONSTRAINT bulk_action_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.checkpoint
    ADD CONSTRAINT checkpoint_pk PRIMARY KEY (job_id, name);
ALTER TABLE ONLY workhorse.databasechangeloglock
    ADD CONSTRAINT databasechangeloglock_pkey PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.declaration
    ADD CONSTRAINT declaration_pk PRIMARY KEY (kind, name);
ALTER TABLE ONLY workhorse.event
    ADD CONSTRAINT event_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.failure_handler
    ADD CONSTRAINT failure_handler_pk PRIMARY KEY (type);
ALTER TABLE ONLY workhorse.follow_up
    ADD CONSTRAINT follow_up_pk PRIMARY KEY (id);
ALTER TABLE workhorse.job_event
    ADD CONSTRAINT job_event_listed_kind_ck CHECK ((kind = ANY (ARRAY['attempt-failed'::text, 'lease-expired'::text, 'attempt-released'::text, 'cancel-requested'::text, 'cancelled'::text, 'key-released'::text, 'purged'::text, 'redriven'::text, 'run-now'::text, 'superseded'::text, 'retried'::text, 'dismissed'::text, 'handler-released'::text, 'rescheduled'::text, 'signal-discarded'::text, 'postponed'::text, 'moved'::text, 'priority-changed'::text]))) NOT VALID;
ALTER TABLE ONLY workhorse.job_event
    ADD CONSTRAINT job_event_pk PRIMARY KEY (job_id, id);
ALTER TABLE ONLY workhorse.job_failure
    ADD CONSTRAINT job_failure_pk PRIMARY KEY (job_id);
ALTER TABLE ONLY workhorse.job_link
    ADD CONSTRAINT job_link_pk PRIMARY KEY (waiter_id, place);
ALTER TABLE ONLY workhorse.job_origin
    ADD CONSTRAINT job_origin_pk PRIMARY KEY (origin_id, marks, heir_id);
ALTER TABLE ONLY workhorse.job_outcome
    ADD CONSTRAINT job_outcome_pk PRIMARY KEY (job_id);
ALTER TABLE ONLY workhorse.job
    ADD CONSTRAINT job_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.job_progress
    ADD CONSTRAINT job_progress_pk PRIMARY KEY (job_id);
ALTER TABLE ONLY workhorse.job_run
    ADD CONSTRAINT job_run_pk PRIMARY KEY (job_id) WITH (deduplicate_items=off);
ALTER TABLE ONLY workhorse.job_statistics
    ADD CONSTRAINT job_statistics_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.job_wait
    ADD CONSTRAINT job_wait_pk PRIMARY KEY (job_id, name);
ALTER TABLE ONLY workhorse.job_waiter
    ADD CONSTRAINT job_waiter_pk PRIMARY KEY (job_id);
ALTER TABLE ONLY workhorse.key_limit
    ADD CONSTRAINT key_limit_pk PRIMARY KEY (concurrency_key, queue);
ALTER TABLE ONLY workhorse.key_secret
    ADD CONSTRAINT key_secret_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.lingering_handler
    ADD CONSTRAINT lingering_handler_pk PRIMARY KEY (job_id, fence);
ALTER TABLE ONLY workhorse.link_notice
    ADD CONSTRAINT link_notice_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.longest_run
    ADD CONSTRAINT longest_run_pk PRIMARY KEY (type);
ALTER TABLE ONLY workhorse.node_setup
    ADD CONSTRAINT node_setup_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.part_pause
    ADD CONSTRAINT part_pause_pk PRIMARY KEY (queue, type, concurrency_key);
ALTER TABLE ONLY workhorse.part_pause
    ADD CONSTRAINT part_pause_rank_uq UNIQUE (queue, rank);
ALTER TABLE ONLY workhorse.queue_control
    ADD CONSTRAINT queue_control_pk PRIMARY KEY (queue);
ALTER TABLE ONLY workhorse.queue_override
    ADD CONSTRAINT queue_override_pk PRIMARY KEY (queue);
ALTER TABLE ONLY workhorse.recurring_job
    ADD CONSTRAINT recurring_job_pk PRIMARY KEY (name);
ALTER TABLE ONLY workhorse.removed_recurring_job
    ADD CONSTRAINT removed_recurring_job_pk PRIMARY KEY (name);
ALTER TABLE ONLY workhorse.shared_look
    ADD CONSTRAINT shared_look_pk PRIMARY KEY (name, role);
ALTER TABLE ONLY workhorse.start_log
    ADD CONSTRAINT start_log_pk PRIMARY KEY (queue, concurrency_key, at, earlier);
ALTER TABLE ONLY workhorse.start_rate
    ADD CONSTRAINT start_rate_pk PRIMARY KEY (queue, concurrency_key);
ALTER TABLE ONLY workhorse.subscription
    ADD CONSTRAINT subscription_pk PRIMARY KEY (event, type);
ALTER TABLE ONLY workhorse.type_history
    ADD CONSTRAINT type_history_pk PRIMARY KEY (minutes, at, type);
ALTER TABLE ONLY workhorse.worker
    ADD CONSTRAINT worker_pk PRIMARY KEY (id);
CREATE INDEX awaited_event_age_idx ON workhorse.awaited_event USING btree (awaited_at);
CREATE INDEX bulk_action_job_id_idx ON workhorse.bulk_action_job USING btree (job_id, action_id);
CREATE INDEX event_dispatched_idx ON workhorse.event USING btree (dispatched_at) WHERE (dispatched_at IS NOT NULL);
CREATE INDEX event_emitter_idx ON workhorse.event USING btree (emitted_by) WHERE (emitted_by IS NOT NULL);
CREATE INDEX event_job_idx ON workhorse.event USING btree (job_id) WHERE (job_id IS NOT NULL);
CREATE UNIQUE INDEX event_key_hash_uq ON workhorse.event USING btree (key_hash) WHERE (key_hash IS NOT NULL);
CREATE INDEX event_name_idx ON workhorse.event USING btree (name, emitted_at);
CREATE INDEX event_payload_idx ON workhorse.event USING gin (workhorse.value_hashes(jsonb_set('{}'::jsonb, ARRAY[name], payload))) WITH (gin_pending_list_limit='64') WHERE (num_nulls(dispatched_at) = 0);
ALTER INDEX workhorse.event_payload_idx ALTER COLUMN 1 SET STATISTICS 0;
CREATE INDEX event_pending_idx ON workhorse.event USING btree (emitted_at) WHERE (dispatched_at IS NULL);
CREATE INDEX follow_up_noted_idx ON workhorse.follow_up USING btree (noted_at, id);
CREATE UNIQUE INDEX job_child_uq ON workhorse.job USING btree (parent_id, child_name) WHERE (parent_id IS NOT NULL);
CREATE INDEX job_event_held_idx ON workhorse.job_event USING btree (at) WHERE ((kind = 'postponed'::text) AND ((details -> 'held'::text) IS NOT NULL));
CREATE INDEX job_event_purged_idx ON workhorse.job_event USING btree (at) WHERE (kind = 'purged'::text);
CREATE INDEX job_key_expiry_idx ON workhorse.job USING btree (key_expires_at) WHERE ((key_hash IS NOT NULL) AND ((key_expires_at IS NOT NULL) OR (key_expires_at IS NULL)));
CREATE UNIQUE INDEX job_key_hash_uq ON workhorse.job USING btree (key_hash) WHERE (key_hash IS NOT NULL);
CREATE INDEX job_link_job_idx ON workhorse.job_link USING btree (job_id, waiter_id);
CREATE INDEX job_link_unsuccessful_idx ON workhorse.job_link USING btree (waiter_id, place) WHERE (ended IS NOT NULL);
CREATE INDEX job_newer_idx ON workhorse.job USING btree (newer_id) WHERE (newer_id IS NOT NULL);
CREATE INDEX job_origin_heir_idx ON workhorse.job_origin USING btree (heir_id);
CREATE INDEX job_outcome_closed_idx ON workhorse.job_outcome USING btree (closed_at, job_id) WHERE ((state = 'failed'::text) AND (keep_until IS NULL) AND (dismissed OR taken_over));
CREATE INDEX job_outcome_failed_idx ON workhorse.job_outcome USING btree (finished_at, job_id) WHERE (state = 'failed'::text);
CREATE INDEX job_outcome_finished_idx ON workhorse.job_outcome USING btree (state, finished_at) WHERE (keep_until IS NULL);
CREATE INDEX job_outcome_kept_idx ON workhorse.job_outcome USING btree (state, keep_until) WHERE (keep_until IS NOT NULL);
CREATE INDEX job_outcome_open_idx ON workhorse.job_outcome USING btree (finished_at, job_id) WHERE ((state = 'failed'::text) AND (NOT dismissed));
CREATE INDEX job_outcome_pending_idx ON workhorse.job_outcome USING btree (finished_at, job_id) WHERE ((state = 'failed'::text) AND (NOT dismissed) AND (NOT taken_over));
CREATE UNIQUE INDEX job_redrive_request_uq ON workhorse.job USING btree (redrive_request) WHERE (redrive_request IS NOT NULL);
CREATE UNIQUE INDEX job_run_after_uq ON workhorse.job_run USING btree (after_id) WHERE (after_id IS NOT NULL);
CREATE INDEX job_run_holder_idx ON workhorse.job_run USING btree (queue, concurrency_key) WITH (deduplicate_items=off) WHERE (holds_key OR (((state)::text = 'running'::text) AND (concurrency_key IS NOT NULL)));
CREATE INDEX job_run_order_idx ON workhorse.job_run USING btree (queue, concurrency_key, ((NOT holds_key)), GREATEST(run_at, placed_at), COALESCE(place_id, job_id)) WHERE ((octet_length(concurrency_key) > 0) AND ((state)::text <> 'running'::text));
CREATE INDEX job_run_ready_idx ON workhorse.job_run USING btree (queue, ((concurrency_key IS NULL)), ((- priority)), run_at, job_id) WHERE ((state)::text = 'ready'::text);
CREATE INDEX job_run_running_idx ON workhorse.job_run USING btree (queue, started_at) WITH (deduplicate_items=off) WHERE ((state)::text = 'running'::text);
CREATE INDEX job_run_schedule_idx ON workhorse.job_run USING btree (schedule) WHERE (schedule IS NOT NULL);
CREATE INDEX job_run_scheduled_idx ON workhorse.job_run USING btree (run_at) WHERE (((state)::text = ANY (ARRAY['scheduled'::text, 'waiting'::text])) AND (after_id IS NULL));
CREATE INDEX job_run_setback_idx ON workhorse.job_run USING btree (run_at) WHERE ((NOT suspended) AND ((attempt >
CASE
    WHEN ((state)::text = 'running'::text) THEN 1
    ELSE 0
END) OR (((state)::text = 'scheduled'::text) AND (fence > 0))));
CREATE INDEX job_run_turn_idx ON workhorse.job_run USING btree (queue, ((- priority)), (
CASE state
    WHEN 'ready'::text THEN concurrency_key
    ELSE NULL::text
END), run_at, job_id) WHERE (
CASE state
    WHEN 'ready'::text THEN concurrency_key
    ELSE NULL::text
END IS NOT NULL);
CREATE INDEX job_tags_idx ON workhorse.job USING gin (workhorse.tag_hashes(tags)) WITH (gin_pending_list_limit='1024') WHERE (tags IS NOT NULL);
CREATE INDEX job_wait_filter_idx ON workhorse.job_wait USING btree (event, workhorse.filter_pointers(filter), jsonb_hash_extended(filter, (0)::bigint), emitted_from) WHERE ((kind = 'event'::text) AND (ended_at IS NULL));
CREATE UNIQUE INDEX job_wait_question_uq ON workhorse.job_wait USING btree (question_id) WHERE (question_id IS NOT NULL);
CREATE INDEX job_wait_signal_idx ON workhorse.job_wait USING btree (since, job_id) WHERE ((ended_at IS NULL) AND (event ~ '^workhorse[.]signal/'::text));
CREATE INDEX job_waiter_check_idx ON workhorse.job_waiter USING btree (check_at, job_id) WHERE (check_at IS NOT NULL);
CREATE INDEX job_waiter_due_order_idx ON workhorse.job_waiter USING btree (order_key, job_id) WHERE ((order_key IS NOT NULL) AND (blocked OR (watched_id IS NULL)));
CREATE INDEX job_waiter_order_idx ON workhorse.job_waiter USING btree (order_key, job_id) WHERE (order_key IS NOT NULL);
CREATE INDEX job_waiter_watched_idx ON workhorse.job_waiter USING btree (watched_id, job_id) WHERE (watched_id IS NOT NULL);
CREATE INDEX key_limit_end_idx ON workhorse.key_limit USING btree (override_until) WHERE (override_until IS NOT NULL);
CREATE INDEX key_limit_queue_idx ON workhorse.key_limit USING btree (queue, LEAST(period_ms, override_period_ms)) WHERE (octet_length(concurrency_key) > 0);
CREATE UNIQUE INDEX link_notice_locked_uq ON workhorse.link_notice USING btree (job_id) WHERE locked;
CREATE INDEX link_notice_noted_idx ON workhorse.link_notice USING btree (noted_at, id);
CREATE INDEX part_pause_end_idx ON workhorse.part_pause USING btree (until);
CREATE INDEX recurring_job_next_idx ON workhorse.recurring_job USING btree (next_at) WHERE (next_at IS NOT NULL);
CREATE INDEX start_log_kept_idx ON workhorse.start_log USING btree (keep_until);
CREATE TRIGGER notice_end AFTER DELETE ON workhorse.job_run FOR EACH ROW WHEN (old.watched) EXECUTE FUNCTION workhorse.notice_end();
CREATE TRIGGER notice_event_removal AFTER DELETE ON workhorse.event FOR EACH ROW WHEN ((old.emitted_by IS NOT NULL)) EXECUTE FUNCTION workhorse.notice_event_removal();
CREATE TRIGGER notice_removal AFTER DELETE ON workhorse.job FOR EACH ROW WHEN (jsonb_exists_any(old.options, '{after,afterEnd,members}'::text[])) EXECUTE FUNCTION workhorse.notice_removal();
