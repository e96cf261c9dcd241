--liquibase formatted sql

-- The steps of check_waiters, at the end of this file. They rely on its lock and settings, and never wait for a row.
--changeset workhorse:2-link-checks splitStatements:false
-- Makes the waiters of ended jobs due for a check. A notice stays until no waiter watches its job.
create function ${schema}.take_link_notices(moment timestamptz, max_rows integer) returns void
language plpgsql
as $$
declare
  notice record;
  woken integer;
begin
  for notice in select id, job_id from ${schema}.link_notice order by id limit max_rows loop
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

-- Reads the links after a cursor. Returns the last live job among them, and the place up to which all have ended.
-- Only unsuccessful jobs cause a write.
create function ${schema}.read_links(
  of_waiter uuid, after_place integer, max_links integer, out links integer, out checked integer, out live_id uuid
)
language plpgsql
as $$
begin
  with seen as materialized (
    select link.place, link.ended, target.id, coalesce(target.state, 'removed') as state,
      target.state in ('scheduled', 'ready', 'running', 'waiting') as live
    from ${schema}.job_link as link
    cross join lateral ${schema}.link_target(link.job_id) as target
    where link.waiter_id = of_waiter and link.place between after_place + 1 and after_place + max_links
  ),
  noted as (
    update ${schema}.job_link
    set ended = coalesce((select target.state from ${schema}.link_target(job_link.job_id) as target), 'removed')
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

-- Looks again at failed prerequisites, which an operator may have retried or redriven. Returns one that is live. If a
-- required one is being recovered, it returns that: it has no run to watch yet, so the check is repeated.
create function ${schema}.reread_failed_links(of_waiter uuid) returns uuid
language plpgsql
as $$
declare
  link record;
  target record;
begin
  for link in
    select place, job_id, kind, seen.id, seen.state
    from ${schema}.job_link
    cross join lateral ${schema}.link_target(job_id) as seen
    where waiter_id = of_waiter
      and ended is not null
      and (kind = 'after' or ended <> coalesce(seen.state, 'removed'))
    order by place desc
  loop
    if link.kind = 'after' and link.state = 'failed' then
      perform from ${schema}.job where id = link.id for share skip locked;
      if not found then
        return link.id;
      end if;
    end if;
    select id, coalesce(state, 'removed') as state into target from ${schema}.link_target(link.job_id);
    if target.state in ('scheduled', 'ready', 'running', 'waiting') then
      return target.id;
    end if;
    update ${schema}.job_link
    set ended = nullif(target.state, 'succeeded')
    where waiter_id = of_waiter and place = link.place and ended <> target.state;
  end loop;
  return null;
end
$$;

-- Asks for a notice when a job ends. A claim may skip the row while it is locked, so its queue needs a wake-up.
create function ${schema}.watch_job(of_job uuid, out watching boolean, out wake_queue text)
language plpgsql
as $$
begin
  watching := exists (select from ${schema}.job_run where job_id = of_job and watched);
  if not watching then
    update ${schema}.job_run
    set watched = true
    where job_id = (select job_id from ${schema}.job_run where job_id = of_job for no key update skip locked)
    returning case when state = 'ready' then queue end into wake_queue;
    watching := found;
  end if;
end
$$;

-- Ends a waiter that never ran. As with any unstarted job, cancelling frees its key.
create function ${schema}.end_waiter(of_waiter uuid, ending text, cause jsonb, moment timestamptz) returns void
language plpgsql
as $$
declare
  job_type text;
begin
  delete from ${schema}.job_run where job_id = of_waiter returning type into job_type;
  update ${schema}.job
  -- Bulk recovery goes by due_at, so it reaches the prerequisites first.
  set due_at = greatest(${schema}.first_due_at(job), moment),
      key_hash = case when ending = 'failed' then key_hash end
  where id = of_waiter;
  insert into ${schema}.job_outcome (job_id, state, attempt, error, finished_at, keep_until)
  values (
    of_waiter, ending, 0, cause, moment,
    case when ending = 'cancelled' then ${schema}.cancelled_until(job_type, moment) end
  );
  insert into ${schema}.job_event (job_id, at, kind, attempt, details)
  values (
    of_waiter, moment, case when ending = 'failed' then 'attempt-failed' else 'cancelled' end,
    case when ending = 'failed' then 0 end, cause
  );
end
$$;

-- Releases, fails or cancels a waiter that is overdue or whose prerequisites have all ended. Returns which, or 'locked'.
create function ${schema}.decide_waiter(of_waiter uuid, overdue boolean, moment timestamptz) returns text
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
        when 'failed' then 'Prerequisite %s failed; retry it to retry this job too'
        else 'Prerequisite %s was removed; enqueue both jobs again'
      end, cause.job_id)
    ), moment);
    return 'failed';
  end if;

  update ${schema}.job_run
  set state = case when run_at > moment then 'scheduled' else 'ready' end,
      after_id = null, concurrency_key = own_key, run_at = greatest(run_at, moment), placed_at = moment
  where job_id = of_waiter;
  if own_key is not null then
    update ${schema}.job set due_at = greatest(${schema}.first_due_at(job), moment) where id = of_waiter;
  end if;
  return 'released';
end
$$;

-- Takes one step for a held waiter: decides it, watches one of its live prerequisites, or leaves it due.
create function ${schema}.check_waiter(
  waiter ${schema}.job_waiter, deadline timestamptz, moment timestamptz, max_links integer,
  out links integer, out verdict text, out wake_queue text
)
language plpgsql
as $$
declare
  seen record := ${schema}.read_links(waiter.job_id, waiter.checked, max_links);
  live_id uuid := seen.live_id;
  watch record;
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
  elsif links = max_links then
    verdict := 'reading';
  else
    verdict := ${schema}.decide_waiter(waiter.job_id, false, moment);
  end if;

  update ${schema}.job_waiter
  set checked = seen.checked,
      released = verdict = 'released',
      watched_id = case when verdict = 'watching' then live_id end,
      check_at = case when verdict = 'watching' then deadline when verdict in ('reading', 'locked') then moment end
  where job_id = waiter.job_id;
end
$$;

-- Removes the next links of a waiter whose job is gone, and at last the waiter. Returns how many links it removed.
create function ${schema}.remove_waiter(of_waiter uuid, moment timestamptz, max_links integer) returns integer
language plpgsql
as $$
declare
  removed integer;
begin
  delete from ${schema}.job_link
  where waiter_id = of_waiter
    and place < (select min(place) from ${schema}.job_link where waiter_id = of_waiter) + max_links;
  get diagnostics removed = row_count;
  if removed < max_links then
    delete from ${schema}.job_waiter where job_id = of_waiter;
  else
    update ${schema}.job_waiter set check_at = moment where job_id = of_waiter;
  end if;
  return removed;
end
$$;

-- Checks the waiters that are due. One call runs at a time, so no notice is taken while a waiter starts to watch its job.
create function ${schema}.check_waiters(max_waiters integer, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language plpgsql
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  moment timestamptz;
  waiter ${schema}.job_waiter;
  deadline timestamptz;
  links integer;
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse links of ${schema}', 0));
  moment := ${schema}.clock();
  perform ${schema}.take_link_notices(moment, max_links);
  for waiter in
    select * from ${schema}.job_waiter where check_at <= moment
    order by check_at, job_id limit max_waiters for update skip locked
  loop
    id := waiter.job_id;
    verdict := 'finished';
    wake_queue := null;
    links := 0;
    select job.queue, job.type, cast(job.options ->> 'deadline' as timestamptz) into queue, type, deadline
    from ${schema}.job
    where job.id = waiter.job_id;
    if not found then
      links := ${schema}.remove_waiter(waiter.job_id, moment, max_links);
    elsif (select after_id = job_id from ${schema}.job_run where job_id = waiter.job_id) then
      select * into links, verdict, wake_queue from ${schema}.check_waiter(waiter, deadline, moment, max_links);
    else
      update ${schema}.job_waiter set watched_id = null, check_at = null where job_id = waiter.job_id;
    end if;
    return next;
    max_links := max_links - links;
    exit when max_links = 0;
  end loop;
end
$$;
