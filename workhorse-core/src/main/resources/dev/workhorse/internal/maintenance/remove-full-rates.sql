-- Deletes up to :max_rows rows of start_rate, the token buckets that were stored under schema version 1 for rate
-- limits. Only buckets that have refilled completely are deleted, since those mean the same as no row.
-- Locks: the deleted rows; skips locked ones.
-- Index: start_rate_pk; it scans that table to find them.
with unused as materialized (
  select start_rate.queue, start_rate.concurrency_key
  from workhorse.start_rate
  where start_rate.full_at < (select workhorse.clock())
  limit :max_rows
  for update skip locked
)
delete from workhorse.start_rate
using unused
where start_rate.queue = unused.queue
  and start_rate.concurrency_key = unused.concurrency_key
