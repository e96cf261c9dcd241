-- Reads the override of a queue, and the configuration of its newest live node. Locks nothing.
-- Index: queue_override_pk.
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
