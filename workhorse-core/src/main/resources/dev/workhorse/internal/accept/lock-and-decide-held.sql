-- Decides enqueue requests whose key an existing job already has, and waits for those jobs if they are locked. Runs
-- lock-holders.sql and then decide-held.sql in one round trip. The second statement takes a new snapshot, so it sees
-- the latest version of the locked rows.
-- Locks and indexes: those of the two statements.
\ir decide-held/lock.part.sql
;
\ir decide-held/decide.part.sql
