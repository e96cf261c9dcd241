-- Returns the end of the fixed time slot that contains a time. Slots are counted from the epoch, so all nodes agree on
-- them.
-- Locks nothing.
-- This is a stored function because several statements must compute the same slots.
create function workhorse.slot_end(at timestamptz, slot_ms bigint) returns timestamptz
language sql stable
as $$
select pg_catalog.date_bin(pg_catalog.make_interval(secs => slot_ms / 1000.0), at, timestamptz 'epoch') + pg_catalog.make_interval(secs => slot_ms / 1000.0)
$$;
