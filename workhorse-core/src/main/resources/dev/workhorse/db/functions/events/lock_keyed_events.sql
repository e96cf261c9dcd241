-- Waits until no other transaction of this job store dispatches events that have a concurrency key. Returns true.
-- Locks: an advisory lock, until the transaction ends.
-- This is a stored function because the id of the lock depends on the name of the schema.
create function workhorse.lock_keyed_events() returns boolean
language plpgsql
as $$
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse events of ${schema}', 0));
  return true;
end
$$;
