-- Returns the step names of the child jobs whose failure made an attempt of their parent fail, given that attempt's
-- error. Errors stored by nodes of schema version 1 name only the first child, in the message text.
-- Locks nothing.
-- This is a stored function so that its caller, the function child_obstacle, need not handle the two error formats.
create function workhorse.fatal_children(error jsonb) returns setof text
language sql immutable
as $$
  select pg_catalog.jsonb_array_elements_text(error -> 'fatalChildren')
  union
  select substring(error ->> 'message' from '''([^'']+)''')
  where error ->> 'type' like '%.handler.ChildFailedException'
$$;
