-- Takes a shared advisory lock on a name.
-- Locks: that lock, until the transaction ends. Waits while another transaction holds it exclusively.
select true as locked
from pg_advisory_xact_lock_shared(hashtextextended(:name, 0))
