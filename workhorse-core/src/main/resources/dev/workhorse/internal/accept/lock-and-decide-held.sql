-- Handles enqueue requests whose key an existing job already has, and waits for those jobs if they are locked. Each
-- request is dropped as a duplicate, replaces that job's content, or gets a new job that takes the key over. Runs
-- lock-holders.sql and then decide-held.sql in one round trip. The second statement takes a new snapshot, so it sees
-- the latest version of the locked rows.
-- Locks and indexes: those of the two statements.
\ir decide-held/lock.part.sql
;
\ir decide-held/decide.part.sql
