-- Returns the rank (negated priority) at which a job is to be parked, or null if neither its type nor its key is
-- paused.
-- Locks nothing. Index: part_pause_pk.
-- This is a stored function because few claims need it, and PostgreSQL would initialize a subquery for every claim.
create function workhorse.pause_rank(of_queue text, of_type text, of_key text) returns smallint
language plpgsql stable
set enable_seqscan = off
set plan_cache_mode = force_generic_plan
as $$
begin
  return coalesce(
    (select rank from workhorse.part_pause where (queue, type, concurrency_key) = (of_queue, of_type, '')),
    (select rank from workhorse.part_pause where (queue, type, concurrency_key) = (of_queue, '', of_key)),
    (select rank from workhorse.part_pause where (queue, type, concurrency_key) = (of_queue, of_type, of_key))
  );
end
$$;
