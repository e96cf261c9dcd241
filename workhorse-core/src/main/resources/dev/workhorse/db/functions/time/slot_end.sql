-- When the slot is over that a time lies in. Slots are counted from the epoch, so that every node has the same.
create function workhorse.slot_end(at timestamptz, slot_ms bigint) returns timestamptz
language sql stable
as $$
select pg_catalog.date_bin(pg_catalog.make_interval(secs => slot_ms / 1000.0), at, timestamptz 'epoch') + pg_catalog.make_interval(secs => slot_ms / 1000.0)
$$;
