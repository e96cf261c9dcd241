-- Returns the id of the advisory lock that tags the transactions of one job attempt. Function names call this tag a
-- "mark". Transactions take the lock only in shared mode, so it blocks nobody. The lock lets end_transactions find the
-- sessions of those transactions in pg_locks and terminate them.
-- Locks nothing.
-- This is a stored function because the statements that take the lock and those that look for it must compute the same
-- id.
create function workhorse.attempt_mark(of_job uuid, of_fence bigint) returns bigint
language sql immutable
as $$
select pg_catalog.uuid_hash_extended(of_job, of_fence)
$$;
