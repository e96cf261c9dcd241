--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:11-functions splitStatements:false
drop function ${schema}.count_ready(text, integer);

drop function ${schema}.kept_for_waiters(uuid[]);

drop function ${schema}.older_worker(text);

create or replace function ${schema}.move_obstacle(of_job uuid, to_queue text) returns text
language plpgsql stable
set enable_seqscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  run ${schema}.job_run;
  own_key text;
  is_child boolean;
begin
  select concurrency_key, parent_id is not null into own_key, is_child from ${schema}.job where id = of_job;
  if not found then
    return 'not-found';
  end if;
  select * into run from ${schema}.job_run where job_id = of_job;
  if not found then
    return 'already-finished';
  elsif run.queue = to_queue then
    return 'unchanged';
  elsif run.state = 'running' then
    return 'running';
  elsif ${schema}.pause_rank(run.queue, run.type, own_key) is not null
    and ${schema}.pause_rank(to_queue, run.type, own_key) is null
  then
    return 'paused';
  elsif own_key is null then
    return null;
  end if;
  return (
    select 'ordered'
    from ${schema}.declaration
    where kind = 'ordered-queue' and name in (run.queue, case when is_child then to_queue end)
    union all
    select 'ordered' from ${schema}.job_run where queue = run.queue and concurrency_key = own_key and holds_key
    limit 1
  );
end
$$;

create or replace function ${schema}.oldest_supported_version() returns integer
language sql immutable
as $$
  select 10;
$$;
