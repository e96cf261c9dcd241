-- Tries to lock a concurrency key for a claim, and returns whether it got the lock.
-- Holds the key's advisory lock until the transaction ends, and never waits.
-- This is a stored function because several functions take this lock.
create function workhorse.try_lock_key(of_queue text, of_key text) returns boolean
language sql volatile
as $$
select pg_try_advisory_xact_lock(workhorse.limit_lock(of_queue, of_key))
$$;
