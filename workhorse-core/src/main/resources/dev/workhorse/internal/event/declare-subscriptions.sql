-- Stores the event subscriptions of a node. A stored subscription of the same event and job type is overwritten if
-- it differs or was ended, and is otherwise left unchanged.
-- Locks: those subscriptions, in the order of event and type, so nodes that start together cannot deadlock.
-- Index: subscription_pk.
with
\ir declared-subscriptions.part.sql
insert into workhorse.subscription (event, type, queue, filter, payload_fields, options, declared_at)
select event, type, queue, filter, payload_fields, options, workhorse.clock()
from declared
order by event, type
on conflict (event, type) do update
set queue = excluded.queue,
    filter = excluded.filter,
    payload_fields = excluded.payload_fields,
    options = excluded.options,
    declared_at = excluded.declared_at,
    declared_until = null,
    ended_at = null,
    ended_by = null,
    end_reason = null
where subscription.ended_at is not null
  or (
    subscription.queue, subscription.filter, subscription.payload_fields, subscription.options
  ) is distinct from (
    excluded.queue, excluded.filter, excluded.payload_fields, excluded.options
  )
