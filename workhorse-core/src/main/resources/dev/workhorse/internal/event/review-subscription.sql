-- Renews or restores one event subscription of a node, which runs this statement periodically. If the stored
-- subscription equals this node's declaration, its lease (declared_until) is extended. If it differs and :restoring is
-- true, it is overwritten, but only once the nodes that declared the stored version are gone. A subscription that an
-- operator has ended stays ended.
-- Nodes of schema version 4 or earlier do not extend the lease. So a differing subscription is also kept while a worker
-- of another release is live that has started since the last change, because that worker must have declared the stored
-- version.
-- Returns whether the subscription was overwritten, or no row if nothing changed.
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
