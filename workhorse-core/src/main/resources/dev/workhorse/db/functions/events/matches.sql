-- Returns whether an event's payload matches a filter, which maps JSON pointers to required values. Only this function
-- decides a match. The indexes on events and waits merely narrow the search.
-- A wait for a value that can be stored in several forms has "any:" before its pointer, and an array of the forms.
-- A time with an offset also matches that time with a zone, such as [Europe/Berlin], which a mapper would drop.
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
    where case
      when starts_with(wanted.key, 'any:') then not exists (
        select
        from jsonb_array_elements(wanted.value) as form
        where form.value = workhorse.without_type_ids(payload #> workhorse.pointer_path(substr(wanted.key, 5)))
      )
      when cast(wanted.value as text) ~ '^"[-+0-9]+T[0-9:.]+(Z|[-+][0-9:]+)"$' then wanted.value #>> '{}'
        is distinct from split_part(payload #>> workhorse.pointer_path(wanted.key), '[', 1)
      else wanted.value is distinct from workhorse.without_type_ids(payload #> workhorse.pointer_path(wanted.key))
    end
  );
end
$$;
