-- Returns whether an attempt ended with this error while it collected the results of children.
create function workhorse.failed_at_child(error jsonb) returns boolean
language sql immutable
as $$
  select coalesce(
    cast(error ->> 'failedAtChild' as boolean), error ->> 'type' like '%.handler.ChildFailedException', false
  )
$$;
