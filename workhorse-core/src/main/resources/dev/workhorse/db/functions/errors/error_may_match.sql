-- A cheap pre-check for error_matches that needs only the exception class, and not the stored error. Returns false if
-- the class alone shows that the error cannot match the filter (name). A filter without a dot or hyphen may be the name
-- of a root cause, so the result is then always true.
-- Locks nothing.
-- This is a stored function because several statements make this quick check.
create function workhorse.error_may_match(class_name text, name text) returns boolean
language sql immutable
as $$
  select name is null or name !~ '[.-]' or pg_catalog.starts_with(name || ' ', class_name || ' ')
$$;
