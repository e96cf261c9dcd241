-- Returns when the next logged start of a queue stops counting, or null if none counts. Among many starts of other
-- queues, it returns an earlier time at which to ask again.
-- Locks nothing. Index: start_log_kept_idx.
-- A function because it names one step of search_keys.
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
