-- Ends a subscription, and records the actor and the reason. Returns no row if it is unknown or has ended.
-- Locks: the subscription.
-- Index: subscription_pk.
update workhorse.subscription
set ended_at = workhorse.clock(),
    ended_by = :by,
    end_reason = :reason
where event = :event
  and type = :type
  and ended_at is null
returning event
