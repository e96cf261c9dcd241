-- Returns the name of a signal from that of its event, 'workhorse.signal/<job id>/<name>'; otherwise null.
create function workhorse.signal_name(event text) returns text
language sql immutable
as $$
  select pg_catalog.substring(event, '^workhorse[.]signal/[^/]+/(.*)')
$$;
