--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:4-functions splitStatements:false
drop function ${schema}.free_seats(text, integer, integer, integer, bigint);

drop function ${schema}.free_starts(text, text, integer, bigint);

drop function ${schema}.take_turns(text, text[], integer, integer, integer, integer, bigint, boolean, text, text[], integer, integer, text);

create or replace function ${schema}.oldest_supported_version() returns integer
language sql immutable
as $$
  select 2;
$$;
