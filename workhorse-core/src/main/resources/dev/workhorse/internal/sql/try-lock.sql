-- Tries to take an exclusive advisory lock on a name, and returns whether it did.
-- Locks: that lock, until the transaction ends. Never waits.
select pg_try_advisory_xact_lock(hashtextextended(:name, 0)) as locked
