-- Lists the next page of dispatched events whose retention is over.
-- Locks: none.
-- Index: event_dispatched_idx.
select event.dispatched_at as at, event.id
from workhorse.event
where event.dispatched_at < (select workhorse.clock() - retention.events from workhorse.retentions(true) as retention)
  and event.dispatched_at >= cast(:after_at as timestamptz)
  and (event.dispatched_at > cast(:after_at as timestamptz) or event.id > :after_id)
order by event.dispatched_at, event.id
limit :max_rows
