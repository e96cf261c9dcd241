-- Converts a JSON pointer, such as /order/id, into the path that the #> operator takes.
-- Locks nothing.
-- This is a stored function because all functions that read filters share it.
create function workhorse.pointer_path(pointer text) returns text[]
language plpgsql immutable
as $$
begin
  return array(
    select replace(replace(part, '~1', '/'), '~0', '~') from unnest(string_to_array(substr(pointer, 2), '/')) as part
  );
end
$$;
