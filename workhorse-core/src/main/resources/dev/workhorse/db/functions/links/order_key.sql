-- Hashes the queue and the concurrency key of a dependent job into job_waiter.order_key, by which dependents of the
-- same key are released in order. Returns null if the job has no concurrency key.
-- Locks nothing. Indexes: none.
-- This is a stored function because the statements that block and check a dependent must compute the same number.
create function workhorse.order_key(of_queue text, of_key text) returns bigint
language sql immutable
as $$
select pg_catalog.hashtextextended(of_key, pg_catalog.hashtextextended(of_queue, 0))
$$;
