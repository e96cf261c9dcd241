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
