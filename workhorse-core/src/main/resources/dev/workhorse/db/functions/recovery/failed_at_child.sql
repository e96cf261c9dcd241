-- Returns whether an attempt failed while it collected the results of its children, judging by its error.
-- Locks nothing.
-- This is a stored function because several recovery queries share this rule.
create function workhorse.failed_at_child(error jsonb) returns boolean
language sql immutable
as $$
  select coalesce(
    cast(error ->> 'failedAtChild' as boolean), error ->> 'type' like '%.handler.ChildFailedException', false
  )
$$;
