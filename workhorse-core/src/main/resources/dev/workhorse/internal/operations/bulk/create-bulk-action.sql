-- Inserts a bulk action without jobs.
-- Locks: no existing row.
-- Indexes: none.
insert into workhorse.bulk_action (id, kind, run_at, prepared_at)
values (:id, :kind, :run_at, workhorse.clock())
