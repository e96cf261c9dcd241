-- Returns whether another live node serves a queue with a different configuration, and so could start a job that this
-- node would not. That is the case if the other node handles a job type that this node does not, or has other queue
-- limits or other settings for how long a batch waits to fill. Before this node's first heartbeat, any other node of
-- the queue counts as different.
-- Locks: none.
-- Index: worker_pk; it scans worker, which has a row for each node.
select exists (
  select
  from workhorse.worker as peer
  left join (select * from workhorse.worker where worker.id = :worker) as own on true
  where
    \ir peer-serves-queue.part.sql
    and (
      peer.types <@ own.types
        and (peer.queue_limits -> cast(:queue as text)) - 'concurrency'
          = (own.queue_limits -> cast(:queue as text)) - 'concurrency'
        and peer.batch_linger <@ own.batch_linger
    ) is not true
) as unlike
