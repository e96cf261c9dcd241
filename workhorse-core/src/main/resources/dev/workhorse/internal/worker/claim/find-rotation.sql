-- Counts the other live nodes that can start the same jobs of a queue as this node, and those of them that have a lower
-- id. While the queue is busy, these nodes claim in rotation. They may differ in their number of slots. Before its
-- first heartbeat, a node has no such peers.
-- Locks: none.
-- Index: worker_pk; it scans worker, which has a row for each node.
select count(*) as others, count(*) filter (where peer.id < own.id) as earlier, workhorse.clock() as at
from workhorse.worker as own
join workhorse.worker as peer on
  \ir peer-serves-queue.part.sql
where own.id = :worker
  and peer.types <@ own.types
  and peer.types @> own.types
  and (peer.queue_limits -> cast(:queue as text)) - 'concurrency'
    is not distinct from (own.queue_limits -> cast(:queue as text)) - 'concurrency'
  and peer.batch_linger is not distinct from own.batch_linger
