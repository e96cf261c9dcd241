-- Inserts a bulk action without jobs. Returns the ids of the actions that are a day old, which the caller discards.
-- Locks: no existing row.
-- Indexes: none; it scans bulk_action, which is small.
with created as (
  insert into workhorse.bulk_action (id, kind, run_at, prepared_at)
  values (:id, :kind, :run_at, workhorse.clock())
)
select id from workhorse.bulk_action where prepared_at <= workhorse.clock() - interval '24 hours'
