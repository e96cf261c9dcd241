-- A node that was built for an older version of the schema than this one refuses to start.
create function workhorse.oldest_supported_version() returns integer
language sql immutable
as $$
  select 1;
$$;
