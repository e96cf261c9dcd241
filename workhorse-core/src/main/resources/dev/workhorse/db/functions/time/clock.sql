-- Returns the current time, which advances within a transaction. The qualified name keeps a search_path from
-- substituting another clock.
-- Locks nothing.
-- A function because tests replace it to move the time of every statement.
create function workhorse.clock() returns timestamptz
language sql volatile
as $$
select pg_catalog.clock_timestamp()
$$;
