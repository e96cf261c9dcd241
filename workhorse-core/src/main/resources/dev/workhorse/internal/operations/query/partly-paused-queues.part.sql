-- A subquery (queue) for the queues in which a type or a concurrency key is paused. In all other queues, each ready job
-- waits for a worker, even if it is still parked.
select queue from workhorse.part_pause where until > (select workhorse.clock())
