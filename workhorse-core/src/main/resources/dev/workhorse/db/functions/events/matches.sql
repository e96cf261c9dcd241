-- TODO
create function workhorse.matches(payload jsonb, filter jsonb) returns boolean
language plpgsql immutable
set search_path = pg_catalog
as $$
begin
  return not exists (
    select
    from jsonb_each(filter) as wanted
    where wanted.value is distinct from workhorse.without_type_ids(payload #> workhorse.pointer_path(wanted.key))
  );
end
$$;
