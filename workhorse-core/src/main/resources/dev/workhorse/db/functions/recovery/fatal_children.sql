-- Returns the names of the children whose failure ended an attempt. Nodes of schema version 1 name only the first one,
-- in the message.
create function workhorse.fatal_children(error jsonb) returns setof text
language sql immutable
as $$
  select pg_catalog.jsonb_array_elements_text(error -> 'fatalChildren')
  union
  select substring(error ->> 'message' from '''([^'']+)''')
  where error ->> 'type' like '%.handler.ChildFailedException'
$$;
