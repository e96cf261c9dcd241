--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:5-functions splitStatements:false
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
  job_id, queue, type, priority, concurrency_key, run_at, placed_at, place_id, after_id, fence, state, attempt, worker,
  started_at, lease_until
)
select
  given.id, given.queue, given.type, given.priority, given.concurrency_key, given.run_at, given.placed_at,
  given.place_id, given.after_id,
  case when given.claimed_by is null then given.fence else cast(date_part('epoch', given.at) * 1000000 as bigint) end,
  case
    when given.claimed_by is not null then 'running'
    when given.after_id is not null then 'waiting'
    when given.run_at > given.at and not given.due_at_commit then 'scheduled'
    else 'ready'
  end,
  case when given.claimed_by is null then 0 else 1 end,
  given.claimed_by,
  case when given.claimed_by is not null then given.at end,
  case when given.claimed_by is not null then given.at + given.lease_ms * interval '1 millisecond' end
from (
  select
    cast(null as text) as concurrency_key, cast(null as timestamptz) as run_at, cast(null as bigint) as delay_ms,
    cast(null as text) as key_mode, cast(null as timestamptz) as key_expires_at, false as due_at_commit,
    cast(null as timestamptz) as placed_at, cast(null as uuid) as place_id, cast(null as uuid) as after_id,
    cast(0 as bigint) as fence, cast(null as uuid) as claimed_by, cast(null as bigint) as lease_ms
) as defaults
cross join lateral (
  select
    id, queue, type, priority, concurrency_key, placed_at, place_id, after_id, fence, at, due_at_commit, claimed_by,
    lease_ms,
    case
      when key_mode in ('debounce', 'debounce-slot') then key_expires_at
      else coalesce(run_at, coalesce(placed_at, at) + coalesce(delay_ms, 0) * interval '1 millisecond')
    end as run_at
  from new_run
) as given
  ;
  insert into ${schema}.job_origin (origin_id, marks, heir_id)
  select job_id, '{}', failure_job_id from ${schema}.job_failure where job_id = of_job
  on conflict do nothing;
  insert into ${schema}.job_failure (job_id, failure_job_id)
  values (of_job, new_id)
  on conflict (job_id) do update set failure_job_id = excluded.failure_job_id;
  return new_id;
end
$$;

create or replace function ${schema}.decide_waiter(of_waiter uuid, overdue boolean, moment timestamptz) returns text
language plpgsql
as $$
declare
  own_key text;
  cause record;
  prerequisites uuid[];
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
    prerequisites := array(
      select locked.id
      from ${schema}.job_link
      cross join lateral ${schema}.link_target(job_link.job_id) as target
      cross join lateral (
        select job.id
        from ${schema}.job
        where job.id = target.id
          and job.xmin <> cast(pg_current_xact_id() as xid)
        for no key update skip locked
      ) as locked
      where waiter_id = of_waiter and ended is not null and kind = 'after' and target.state = 'failed'
    );
    update ${schema}.job set retry_fence = retry_fence where id = any (prerequisites);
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
      select max(coalesce(
        (select finished_at from ${schema}.job_outcome where job_id = target.id),
        case when target.state in ('scheduled', 'ready', 'running', 'waiting') then ${schema}.clock() end
      ))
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

create or replace function ${schema}.reread_failed_links(of_waiter uuid) returns uuid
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
    if link.kind = 'after' and target.state = 'failed' and (link.id, link.state) <> (target.id, 'failed') then
      return target.id;
    end if;
    update ${schema}.job_link
    set ended = nullif(target.state, 'succeeded')
    where waiter_id = of_waiter and place = link.place and ended <> target.state;
  end loop;
  return null;
end
$$;
