-- Returns the name of a Java class without its package and enclosing classes.
-- Locks nothing.
-- This is a stored function because error_cause and error_matches share it.
create function workhorse.simple_name(class_name text) returns text
language sql immutable
as $$
  select pg_catalog.split_part(pg_catalog.split_part(class_name, '.', -1), '$', -1)
$$;
