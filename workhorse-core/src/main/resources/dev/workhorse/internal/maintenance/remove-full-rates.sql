-- Removes rates that nodes of schema version 1 have left and that are fully available again, a bounded number at a
-- time. Skips locked rows. Index: start_rate_pk.
with unused as materialized (
  select start_rate.queue, start_rate.concurrency_key
  from workhorse.start_rate
  where start_rate.full_at < (select workhorse.clock())
  limit :most
  for update skip locked
)
delete from workhorse.start_rate
using unused
where start_rate.queue = unused.queue
  and start_rate.concurrency_key = unused.concurrency_key
