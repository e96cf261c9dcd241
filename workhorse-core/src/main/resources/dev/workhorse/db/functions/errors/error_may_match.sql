-- Rules out errors by their class alone, which costs far less than reading them. Any class may match a simple name.
create function workhorse.error_may_match(class_name text, name text) returns boolean
language sql immutable
as $$
  select name is null or name !~ '[.-]' or pg_catalog.starts_with(name || ' ', class_name || ' ')
$$;
