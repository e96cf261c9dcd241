-- TODO
create function workhorse.schema_version() returns integer
language sql immutable
as 'select 3';
