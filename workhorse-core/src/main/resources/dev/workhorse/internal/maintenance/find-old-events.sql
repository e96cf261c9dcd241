-- Lists the next page of dispatched events whose retention is over.
-- Locks: none.
-- Index: event_dispatched_idx.
select event.dispatched_at as at, event.id
from workhorse.event
where event.dispatched_at < (select workhorse.clock()) - make_interval(secs => :retention_ms / 1000.0)
  and event.dispatched_at >= cast(:after_at as timestamptz)
  and (event.dispatched_at > cast(:after_at as timestamptz) or event.id > :after_id)
order by event.dispatched_at, event.id
limit :max_rows
