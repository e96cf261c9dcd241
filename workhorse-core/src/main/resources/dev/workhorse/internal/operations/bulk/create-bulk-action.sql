-- Stores a bulk action without jobs, and returns the expired ones. Locks nothing that exists.
with created as (
  insert into workhorse.bulk_action (id, kind, run_at, prepared_at)
  values (:id, :kind, :run_at, workhorse.clock())
)
select id from workhorse.bulk_action where prepared_at <= workhorse.clock() - interval '24 hours'
