-- Returns the simple class name of an error's root cause, or null if it has no cause. Nodes of schema version 1 stored
-- the cause only in the stack trace, so the function falls back to parsing that.
-- Locks nothing.
-- This is a stored function because grouping and filtering must read the same cause.
create function workhorse.error_cause(error jsonb) returns text
language sql immutable
as $$
  select workhorse.simple_name(coalesce(
    error ->> 'cause',
    case when pg_catalog.strpos(error ->> 'stack', pg_catalog.chr(10) || 'Caused by: ') > 0 then
      pg_catalog.split_part(pg_catalog.split_part(error ->> 'stack', pg_catalog.chr(10) || 'Caused by: ', -1), ':', 1)
    end
  ))
$$;
