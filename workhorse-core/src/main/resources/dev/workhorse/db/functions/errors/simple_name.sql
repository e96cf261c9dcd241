-- TODO
create function workhorse.simple_name(class_name text) returns text
language sql immutable
as $$
  select pg_catalog.split_part(pg_catalog.split_part(class_name, '.', -1), '$', -1)
$$;
