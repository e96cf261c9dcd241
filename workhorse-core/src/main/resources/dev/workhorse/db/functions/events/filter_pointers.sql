-- Returns the JSON pointers of an event filter as an array. Do not change its results: job_wait_filter_idx stores them.
-- Locks nothing.
-- This is a stored function because the index and jobs_awaiting must use the same expression.
create function workhorse.filter_pointers(filter jsonb) returns jsonb
language sql immutable
as $$
select pg_catalog.jsonb_path_query_array(filter, '$.keyvalue().key')
$$;
