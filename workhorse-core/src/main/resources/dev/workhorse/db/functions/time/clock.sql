-- Returns the current time for all of Workhorse's statements. Unlike now(), it advances within a transaction. The call
-- is qualified with pg_catalog, so that no search_path can substitute another function.
-- Locks nothing.
-- This is a stored function because tests replace it to move the time of every statement.
create function workhorse.clock() returns timestamptz
language sql volatile
as $$
select pg_catalog.clock_timestamp()
$$;
