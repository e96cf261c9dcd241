-- Returns the id of the advisory lock that marks the transactions of one attempt. Transactions take it only in shared
-- mode, so it blocks nobody; it lets end_transactions find their sessions.
-- Locks nothing.
-- A function because the statements that set and find the mark must agree on it.
create function workhorse.attempt_mark(of_job uuid, of_fence bigint) returns bigint
language sql immutable
as $$
select pg_catalog.uuid_hash_extended(of_job, of_fence)
$$;
