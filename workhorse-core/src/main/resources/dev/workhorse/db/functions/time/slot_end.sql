-- Divides time into consecutive intervals ("slots") of slot_ms milliseconds, and returns the end of the one that
-- contains the given time. Throttling and debouncing use this to let a key expire, for example, at the next full
-- minute. The intervals are counted from the Unix epoch, so all nodes agree on them.
-- Locks nothing.
-- This is a stored function because several statements must compute the same slots.
create function workhorse.slot_end(at timestamptz, slot_ms bigint) returns timestamptz
language sql stable
as $$
select pg_catalog.date_bin(pg_catalog.make_interval(secs => slot_ms / 1000.0), at, timestamptz 'epoch') + pg_catalog.make_interval(secs => slot_ms / 1000.0)
$$;
