--liquibase formatted sql

--changeset workhorse:2-version splitStatements:false
-- A node that was built for an older version of the schema than this one refuses to start.
create or replace function ${schema}.oldest_supported_version() returns integer
language sql immutable
as $$
  select 1;
$$;

create or replace function ${schema}.schema_version() returns integer
language sql immutable
as 'select 2';
