-- Tells whether another live node works on a queue and could start a job that this node would not: it handles another
-- type, or has other limits or another linger. Before this node's first heartbeat, any other node counts.
-- Locks: none.
-- Index: worker_pk; it scans worker, which has a row for each node.
select exists (
  select
  from workhorse.worker as peer
  left join (select * from workhorse.worker where worker.id = :worker) as own on true
  where peer.id <> :worker
    and peer.alive_until > (select workhorse.clock())
    and cast(:queue as text) = any (peer.queues)
    and (
      peer.types <@ own.types
        and (peer.queue_limits -> cast(:queue as text)) - 'concurrency'
          = (own.queue_limits -> cast(:queue as text)) - 'concurrency'
        and peer.batch_linger <@ own.batch_linger
    ) is not true
) as unlike
