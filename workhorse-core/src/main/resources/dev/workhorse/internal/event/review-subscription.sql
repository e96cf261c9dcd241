-- Extends the lease of a subscription that is stored as this node declares it. With :restoring, it also replaces one
-- that differs, if the nodes that declared that are gone. It never brings back a subscription that was ended.
-- Nodes of schema version 4 or earlier extend no lease. So a live worker of another release that has started since the
-- last change, and therefore declares what is stored, also keeps it.
-- Returns whether it was replaced, or no row if nothing changed.
-- Locks: the subscription; skips it if it is locked.
-- Indexes: subscription_pk; it scans worker, which is small.
with moment as materialized (
  select workhorse.clock() as at
),
stored as materialized (
  select
    subscription.ctid as row_id, subscription.declared_at, subscription.declared_until,
    (subscription.queue, subscription.filter, subscription.payload_fields, subscription.options) is distinct from (
      cast(:queue as text), cast(:filter as jsonb), nullif(cast(:payload_fields as text[]), '{}'),
      cast(:options as jsonb)
    ) as differs
  from workhorse.subscription
  where subscription.event = :event
    and subscription.type = :type
    and subscription.ended_at is null
  for no key update skip locked
)
update workhorse.subscription
set queue = :queue,
    filter = cast(:filter as jsonb),
    payload_fields = nullif(cast(:payload_fields as text[]), '{}'),
    options = cast(:options as jsonb),
    declared_at = case when stored.differs then moment.at else stored.declared_at end,
    declared_until = greatest(stored.declared_until, moment.at + make_interval(secs => :lease_s))
from stored
cross join moment
where subscription.ctid = stored.row_id
  and (
    not stored.differs
    or (
      :restoring
      and greatest(stored.declared_until, stored.declared_at + interval '1 minute') < moment.at
      and (
        select true
        from workhorse.worker
        where cast(:type as text) = any (worker.types)
          and worker.version is distinct from cast(:version as text)
          and worker.started_at >= stored.declared_at
          and worker.alive_until > moment.at - interval '1 minute'
        limit 1
      ) is null
    )
  )
returning stored.differs as replaced
