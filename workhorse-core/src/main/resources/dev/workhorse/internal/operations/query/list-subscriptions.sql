-- Lists all subscriptions, including ended ones.
-- Locks: none.
-- Index: subscription_pk.
select event, type, queue, filter, payload_fields, declared_at, ended_at, ended_by, end_reason
from workhorse.subscription
order by event, type
