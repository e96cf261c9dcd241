-- Finds the event that owns a dedupe key, and returns whether an earlier release of Workhorse stored that key. Returns
-- no row if the key is free.
-- Locks: none.
-- Indexes: event_key_hash_uq.
select secret_tag is null as older
from workhorse.event
where key_hash = :key_hash
  and coalesce(dispatched_at > workhorse.clock() - (select events from workhorse.retentions(true)), true)
