-- Returns the name of a signal (an event sent to one job), given the name under which it is stored,
-- "workhorse.signal/<job id>/<name>". Returns null for any other event.
-- Locks nothing.
-- This is a stored function because several statements show signals.
create function workhorse.signal_name(event text) returns text
language sql immutable
as $$
  select pg_catalog.substring(event, '^workhorse[.]signal/[^/]+/(.*)')
$$;
