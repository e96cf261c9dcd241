-- Returns the name of a signal, given the name of its event, "workhorse.signal/<job id>/<name>". Returns null for any
-- other event.
-- Locks nothing.
-- This is a stored function because several statements show signals.
create function workhorse.signal_name(event text) returns text
language sql immutable
as $$
  select pg_catalog.substring(event, '^workhorse[.]signal/[^/]+/(.*)')
$$;
