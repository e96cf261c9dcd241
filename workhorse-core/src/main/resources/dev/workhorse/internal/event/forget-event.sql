-- Takes the key from a dispatched event whose retention is over, so that a new event can have it. The event itself is
-- left to the clean-up, because a job may still await it.
-- Locks: the event, waiting up to :max_wait. If callers race, one takes the key and the others find it gone.
-- Index: event_pk.
with bound as materialized (
  select case when cast(:max_wait as text) is not null then set_config('lock_timeout', :max_wait, true) end as max_wait
)
update workhorse.event
set key_hash = null, key_preview = null, key_length = null, secret_tag = null, concurrency_key_hash = null
from bound
where event.id = :held
  and num_nulls(event.key_hash) = 0
  and event.dispatched_at <= (select workhorse.clock() - retention.events from workhorse.retentions(true) as retention)
