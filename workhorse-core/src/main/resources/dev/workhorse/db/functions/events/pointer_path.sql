-- TODO
create function workhorse.pointer_path(pointer text) returns text[]
language plpgsql immutable
as $$
begin
  return array(
    select replace(replace(part, '~1', '/'), '~0', '~') from unnest(string_to_array(substr(pointer, 2), '/')) as part
  );
end
$$;
