-- Reads the override of each queue's limits with its history, and the limits configured on the newest live node that
-- serves the queue. Without such a node, only the stored order is known. Returns one row for each queue.
-- Locks: none.
-- Indexes: queue_override_pk, declaration_pk; it scans worker, which is small.
select
  asked.queue, queue_override.limits, queue_override.changes,
  coalesce((
    select worker.queue_limits -> asked.queue
    from workhorse.worker
    where asked.queue = any (worker.queues)
      and worker.queue_limits is not null
      and worker.alive_until > workhorse.clock()
    order by worker.started_at desc
    limit 1
  ), (
    select cast('{"ordered": true}' as jsonb)
    from workhorse.declaration
    where declaration.kind = 'ordered-queue' and declaration.name = asked.queue
  )) as configured
from unnest(cast(:queues as text[])) as asked (queue)
left join workhorse.queue_override on queue_override.queue = asked.queue
