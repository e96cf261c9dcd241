--liquibase formatted sql

--changeset workhorse:2-bulk-action
create table ${schema}.bulk_action (
  id uuid not null,
  kind text not null,
  run_at timestamptz,
  prepared_at timestamptz not null,
  total bigint not null default 0,
  relatives bigint not null default 0,
  applied bigint not null default 0,
  skipped bigint not null default 0,
  constraint bulk_action_pk primary key (id)
);
comment on table ${schema}.bulk_action is 'Actions on the jobs of a search, with their progress. They expire after a day.';
select ${schema}.copy_grants('bulk_action');

--changeset workhorse:2-bulk-action-job
create table ${schema}.bulk_action_job (
  action_id uuid not null,
  turn bigint not null,
  place numeric not null,
  job_id uuid not null,
  replacements integer not null,
  constraint bulk_action_job_pk primary key (action_id, turn, place, job_id)
);
comment on table ${schema}.bulk_action_job is 'The counted jobs that a bulk action has yet to handle, in order.';
comment on column ${schema}.bulk_action_job.turn is 'The due time in microseconds; negative for jobs that are postponed, which go newest first.';
comment on column ${schema}.bulk_action_job.place is 'Orders jobs of the same due time, with the sign of turn.';
select ${schema}.copy_grants('bulk_action_job');

-- Decides which jobs are counted, and again under their locks which are changed.
--changeset workhorse:2-bulk-action-applies splitStatements:false
create function ${schema}.bulk_action_applies(kind text, of_job uuid, new_run_at timestamptz) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
declare
  run ${schema}.job_run;
begin
  if kind in ('retry', 'dismiss') then
    return (select state = 'failed' and not dismissed from ${schema}.job_outcome where job_id = of_job) is true
      and ${schema}.successor(of_job) is null
      and (
        kind = 'dismiss'
        or coalesce(${schema}.recovery_obstacle(of_job, true), ${schema}.child_obstacle(of_job, of_job, false)) is null
      );
  end if;
  select * into run from ${schema}.job_run where job_id = of_job;
  if not found then
    return false;
  elsif kind = 'cancel' then
    return true;
  elsif kind = 'purge' then
    return run.state <> 'running' or run.ahead;
  elsif kind = 'run-now' then
    return run.state = 'scheduled' and run.after_id is null;
  end if;
  -- A debounced job is due when its window ends, and a job whose key has passed on must not run after the newer one.
  return run.state in ('scheduled', 'ready') and run.after_id is null and run.schedule is null and (
    select coalesce(job.key_mode, '') not like '%debounce%'
      and job.newer_id is null
      and coalesce(cast(job.options ->> 'deadline' as timestamptz) > new_run_at, true)
    from ${schema}.job
    where job.id = of_job
  );
end
$$;
