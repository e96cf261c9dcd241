-- Returns a number for the queue and concurrency key of a job, or null if it has no such key.
-- Locks nothing. Indexes: none.
-- A function because holding a waiter and checking it must compute the same number.
create function workhorse.order_key(of_queue text, of_key text) returns bigint
language sql immutable
as $$
select pg_catalog.hashtextextended(of_key, pg_catalog.hashtextextended(of_queue, 0))
$$;
