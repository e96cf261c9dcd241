-- Returns the longest batch linger for each queue of a live node that has a batch handler with a linger.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
select served.queue, max(cast(handler.value ->> 'lingerMs' as bigint)) as linger_ms
from workhorse.worker
cross join unnest(worker.queues) as served (queue)
cross join jsonb_each(worker.batch_linger) as handler
where worker.alive_until > (select workhorse.clock())
group by served.queue
