-- Reads the payload of the event that holds a key. Locks nothing. Index: event_key_hash_uq.
select cast(payload as text) as payload
from workhorse.event
where key_hash = :key_hash
  and coalesce(dispatched_at > workhorse.clock() - make_interval(secs => :retention_ms / 1000.0), true)
