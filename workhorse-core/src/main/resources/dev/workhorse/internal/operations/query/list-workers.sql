-- Lists the worker nodes, the live ones first.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
select
  id, name, queues, types, slots, started_at, alive_until, version,
  alive_until > (select workhorse.clock()) as alive
from workhorse.worker
order by alive desc, name, started_at
limit 1000
