-- Returns the name of a live node before schema version 6, or null. Such a node treats a key of the mode
-- while-unfinished as free, so it would start a second job while the first one runs.
-- Locks: none.
-- Index: none; it scans worker, which is small.
select min(name) as old_node
from workhorse.worker
where batch_types is null
  and alive_until > workhorse.clock()
