-- Returns whether the stored error of an attempt shows that it failed at a step that awaits child jobs (awaitChild or
-- awaitAll), because a child failed or the wait timed out.
-- Locks nothing.
-- This is a stored function because several recovery queries share this rule.
create function workhorse.failed_at_child(error jsonb) returns boolean
language sql immutable
as $$
  select coalesce(
    cast(error ->> 'failedAtChild' as boolean), error ->> 'type' like '%.handler.ChildFailedException', false
  )
$$;
