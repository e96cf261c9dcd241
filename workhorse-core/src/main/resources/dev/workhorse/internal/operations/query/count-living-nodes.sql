-- Counts the nodes that run jobs. Locks nothing; the table is small.
select count(*) as nodes
from workhorse.worker
where worker.alive_until > (select workhorse.clock())
