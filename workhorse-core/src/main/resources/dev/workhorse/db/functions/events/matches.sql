-- Returns whether a payload has all values of a filter, which maps JSON pointers to values. This alone decides a match:
-- the indexes on events and waits only narrow the search.
-- Locks nothing.
-- A function because subscriptions and waits must match events alike.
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
