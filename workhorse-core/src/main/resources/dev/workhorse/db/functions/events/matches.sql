-- Returns whether an event's payload matches a filter, which maps JSON pointers to required values. Only this function
-- decides a match. The indexes on events and waits merely narrow the search.
-- Locks nothing.
-- This is a stored function because subscriptions and waits must match events alike.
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
