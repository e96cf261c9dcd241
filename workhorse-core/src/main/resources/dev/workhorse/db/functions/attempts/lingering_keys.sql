-- Returns the concurrency key, or null, of each lingering handler of a queue. A lingering handler still runs although
-- its attempt is over, so concurrency limits must count it.
-- Locks nothing. Index: worker_pk; it scans lingering_handler, which is nearly always empty.
-- This is a stored function because the limits of a queue and of a key share it.
create function workhorse.lingering_keys(of_queue text) returns text[]
language plpgsql stable
as $$
begin
  return array(
    select handler.concurrency_key from workhorse.live_lingering_handler as handler where handler.queue = of_queue
  );
end
$$;
