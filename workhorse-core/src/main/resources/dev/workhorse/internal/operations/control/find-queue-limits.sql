-- Reads the override of a queue's limits with its history, and the limits configured on the newest live node that
-- serves the queue. Always returns one row.
-- Locks: none.
-- Index: queue_override_pk; it scans worker, which is small.
select
  queue_override.limits, queue_override.changes,
  (
    select worker.queue_limits -> cast(:queue as text)
    from workhorse.worker
    where :queue = any (worker.queues)
      and worker.queue_limits is not null
      and worker.alive_until > workhorse.clock()
    order by worker.started_at desc
    limit 1
  ) as configured
from (select) as always
left join workhorse.queue_override on queue_override.queue = :queue
