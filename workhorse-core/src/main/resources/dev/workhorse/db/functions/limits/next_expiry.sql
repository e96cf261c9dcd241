-- Returns when the next of a queue's recorded job starts (start_log entries) stops counting against its rate limit, or
-- null if no entry counts.
-- The function reads only the next 100 entries of all queues. If none of those belongs to this queue, it returns the
-- expiry of the last, as a time at which to ask again.
-- Locks nothing. Index: start_log_kept_idx.
-- This is a stored function because that keeps its caller, the function search_keys, readable.
create function workhorse.next_expiry(of_queue text, moment timestamptz) returns timestamptz
language plpgsql stable
as $$
begin
  return (
    select coalesce(min(expiring.keep_until) filter (where expiring.queue = of_queue), max(expiring.keep_until))
    from (
      select start_log.queue, start_log.keep_until
      from workhorse.start_log
      where start_log.keep_until > moment
      order by start_log.keep_until
      limit 100
    ) as expiring
  );
end
$$;
