-- Checks the waiters that are due, from the start. It serves only nodes of schema version 2.
-- Locks and indexes: those of the check_waiters that it calls.
-- A function because those nodes call it.
create function workhorse.check_waiters(max_waiters integer, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language sql
as $$
  select * from workhorse.check_waiters(cast('-infinity' as timestamptz), max_waiters, max_links)
$$;
