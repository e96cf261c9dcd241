-- Returns whether the current transaction has written or locked any row, which is the case if PostgreSQL has assigned
-- it a transaction id. On Citus, it asks the server that stores the jobs, which need not be the coordinator.
-- Locks: none.
select pg_current_xact_id_if_assigned() is not null as has_writes
