-- Runs lock-holders.sql and decide-held.sql in one round trip. The second statement has a snapshot of its own, which
-- shows the rows as they were locked.
-- Locks and indexes: those of the two statements.
\ir decide-held/lock.part.sql
;
\ir decide-held/decide.part.sql
