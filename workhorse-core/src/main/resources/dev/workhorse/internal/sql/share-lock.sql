-- Waits for a shared advisory lock, which lasts until the transaction ends.
select true as locked
from pg_advisory_xact_lock_shared(hashtextextended(:name, 0))
