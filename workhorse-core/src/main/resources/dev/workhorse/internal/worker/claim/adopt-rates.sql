-- Migrates a queue's rate limit state from the format of schema version 1 to the current one. Deletes the queue's token
-- buckets from start_rate, and logs the used tokens in start_log as job starts at the current time. The schema upgrade
-- cannot do this, because only the nodes know the configured rates.
-- Locks: the rows of start_rate that it moves.
-- Index: start_rate_pk.
with moved as (
  delete from workhorse.start_rate
  where start_rate.queue = :queue
  returning
    start_rate.concurrency_key, date_part('epoch', start_rate.full_at - workhorse.clock()) * 1000 as used_ms,
    cast(case start_rate.concurrency_key when '' then :starts else :starts_per_key end as integer) as starts,
    cast(case start_rate.concurrency_key when '' then :period_ms else :period_ms_per_key end as bigint) as span_ms
)
select workhorse.log_starts(:queue, array_fill(moved.concurrency_key, array[used.starts]), moved.span_ms)
from moved
cross join lateral (
  select cast(ceil(moved.starts * least(1, moved.used_ms / moved.span_ms)) as integer) as starts
) as used
where moved.used_ms > 0
  and moved.starts is not null
