-- Returns the last rank (negated priority) that claims read. A job whose type or concurrency key is paused is parked
-- behind it: its job_run row stays ready, with the rank of its pause, while job.priority keeps the real value.
-- Locks nothing.
-- This is a stored function because many statements need the bound. PostgreSQL replaces the call by its value.
create function workhorse.last_claimed_rank() returns smallint
language sql immutable
as $$
select cast(100 as smallint)
$$;
