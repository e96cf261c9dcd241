-- Returns whether a job's error matches the error filter of a list, search or bulk action. The filter (name) can be the
-- full or simple name of the exception class, the simple name of the root cause, or both in the format of error_name. A
-- full class name never matches a cause.
-- Locks nothing.
-- This is a stored function because lists, searches and bulk actions must select the same errors.
create function workhorse.error_matches(error jsonb, name text) returns boolean
language plpgsql immutable
as $$
declare
  -- PostgreSQL would decompress the stored error at each use, so the || operator makes an uncompressed copy.
  plain jsonb := error || '{}';
  class_name text := plain ->> 'type';
  short_name text := workhorse.simple_name(class_name);
  cause text;
begin
  if name in (class_name, short_name) then
    return true;
  end if;
  cause := workhorse.error_cause(plain);
  return coalesce(name in (
    cause, workhorse.error_name(class_name, cause), workhorse.error_name(short_name, cause)
  ), false);
end
$$;
