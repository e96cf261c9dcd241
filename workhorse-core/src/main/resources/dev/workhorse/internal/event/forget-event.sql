-- Deletes a dispatched event whose retention is over, so that a new event can take its key.
-- Locks: the event, waiting up to :max_wait. If callers race, one deletes it and the others find it gone.
-- Index: event_pk.
with bound as materialized (
  select case when cast(:max_wait as text) is not null then set_config('lock_timeout', :max_wait, true) end as max_wait
)
delete from workhorse.event
using bound
where event.id = :held
  and event.dispatched_at <= (select workhorse.clock()) - make_interval(secs => :retention_ms / 1000.0)
