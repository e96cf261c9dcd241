-- Tries to take an advisory lock until the transaction ends.
select pg_try_advisory_xact_lock(hashtextextended(:name, 0)) as locked
