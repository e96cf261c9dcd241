-- Returns the id of the advisory lock that a claim takes to enforce the limits of a concurrency key, or those of the
-- whole queue if the key is null.
-- Locks nothing.
-- This is a stored function because all claims must agree on the id.
create function workhorse.limit_lock(of_queue text, of_key text) returns bigint
language sql stable
as $$
select hashtextextended(concat_ws(' ', '${schema}', of_queue, of_key), 0)
$$;
