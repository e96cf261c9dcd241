--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:8-functions splitStatements:false
create or replace function ${schema}.lock_keyed_events() returns boolean
language plpgsql
as $$
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse events of ${schema}', 0));
  return true;
end
$$;

create or replace function ${schema}.store_part_pause(
  of_queue text, of_type text, of_key text, ends_at timestamptz, of_source text, actor text, why text
) returns text
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
declare
  stored ${schema}.part_pause;
  moment timestamptz;
  drawn smallint;
begin
  for tries in 1..1000 loop
    select * into stored
    from ${schema}.part_pause
    where (queue, type, concurrency_key) = (of_queue, of_type, of_key)
    for no key update;
    moment := ${schema}.clock();
    if (stored.source, stored.until) = (of_source, ends_at) or (of_source = 'handler' and stored.until >= ends_at) then
      return 'unchanged';
    end if;
    if (stored.source = of_source and stored.until > moment) is not true and (
      select count(*) >= 1000
      from ${schema}.part_pause
      where source = of_source and (concurrency_key = '') = (of_key = '') and until > moment
    ) then
      return 'too-many';
    end if;
    if stored.id is not null then
      update ${schema}.part_pause
      set id = case when until > moment then id else gen_random_uuid() end,
          paused_at = case when until > moment then paused_at else moment end,
          until = ends_at, source = of_source, paused_by = actor, reason = why
      where (queue, type, concurrency_key) = (of_queue, of_type, of_key);
      return 'stored';
    end if;
    drawn := ${schema}.last_claimed_rank() + case '' when of_key then 1 when of_type then 2 else 3 end
      + 3 * abs(hashtextextended(of_type || of_key, tries) % 10000);
    insert into ${schema}.part_pause (
      id, queue, type, concurrency_key, rank, paused_at, until, source, paused_by, reason
    )
    select gen_random_uuid(), of_queue, of_type, of_key, drawn, moment, ends_at, of_source, actor, why
    where (
      select true
      from (values (false), (true)) as kind (keyless)
      cross join lateral (
        select job_run.type, job_run.concurrency_key
        from ${schema}.job_run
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
