-- Finds the signal that owns an idempotency key. Returns no row if the key is free.
-- Locks: none.
-- Indexes: event_key_hash_uq.
select id
from workhorse.event
where key_hash = :key_hash
