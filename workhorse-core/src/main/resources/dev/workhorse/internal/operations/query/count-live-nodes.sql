-- Counts the live worker nodes.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
select count(*) as nodes
from workhorse.worker
where worker.alive_until > (select workhorse.clock())
