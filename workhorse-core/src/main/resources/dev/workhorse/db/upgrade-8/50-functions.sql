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
