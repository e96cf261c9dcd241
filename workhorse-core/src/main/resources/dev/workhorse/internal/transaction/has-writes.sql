-- Says whether the transaction has written or locked rows on the server that has the job store.
-- Locks: none.
select pg_current_xact_id_if_assigned() is not null as has_writes
