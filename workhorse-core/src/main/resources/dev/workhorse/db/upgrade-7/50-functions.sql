--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:7-functions splitStatements:false
create or replace function ${schema}.began_uncounted(of_job uuid) returns boolean
language plpgsql stable strict
set enable_seqscan = off
as $$
begin
  return exists (
    select
    from ${schema}.job_event
    where job_event.job_id = of_job
      and case job_event.kind
        when 'postponed' then true
        when 'attempt-released' then job_event.details -> 'unbegun' is null
        when 'retried' then job_event.details ->> 'startedAt' is not null
      end
  );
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
    return coalesce(
      (select options -> 'erased' is null from ${schema}.job where id = of_job),
      (select name <> 'workhorse.signal/erased' from ${schema}.event where id = of_job),
      false
    );
  end if;
  select * into run from ${schema}.job_run where job_id = of_job;
  if not found then
    return false;
  elsif kind = 'cancel' then
    return true;
  elsif kind = 'purge' then
    return run.state <> 'running' or run.ahead;
  elsif kind = 'abort' then
    return run.state = 'running' and run.started_at <= new_run_at and (
      not run.ahead
      or (
        run.lease_until < ${schema}.clock()
        and (select worker.alive_until > ${schema}.clock() from ${schema}.worker where worker.id = run.worker) is true
      )
    );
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
