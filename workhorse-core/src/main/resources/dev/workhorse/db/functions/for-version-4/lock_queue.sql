-- Returns how many more jobs of a queue may start, counting all that run.
-- Locks and indexes: those of the function that it calls.
-- A function because nodes of schema versions 2 to 4 call it.
create function workhorse.lock_queue(of_queue text, max_running integer, max_starts integer, span_ms bigint)
returns workhorse.capacity
language plpgsql volatile
as $$
declare
  limits record := workhorse.lock_queue(of_queue, max_running, max_starts, span_ms, '-infinity');
begin
  return (limits.jobs, limits.rate_free_at);
end
$$;
