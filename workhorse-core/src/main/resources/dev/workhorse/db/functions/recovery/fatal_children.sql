-- Returns the step names of the children whose failure ended an attempt, given its error. Nodes of schema version 1
-- name only the first one, in the message.
-- Locks nothing.
-- A function because it keeps both forms of the error out of child_obstacle.
create function workhorse.fatal_children(error jsonb) returns setof text
language sql immutable
as $$
  select pg_catalog.jsonb_array_elements_text(error -> 'fatalChildren')
  union
  select substring(error ->> 'message' from '''([^'']+)''')
  where error ->> 'type' like '%.handler.ChildFailedException'
$$;
