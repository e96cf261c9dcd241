-- Returns false if an error's class alone shows that error_matches would reject it. That costs far less than reading
-- the error. A filter without a dot or hyphen may name a cause, so it rules out nothing.
-- Locks nothing.
-- A function because several statements make this quick check.
create function workhorse.error_may_match(class_name text, name text) returns boolean
language sql immutable
as $$
  select name is null or name !~ '[.-]' or pg_catalog.starts_with(name || ' ', class_name || ' ')
$$;
