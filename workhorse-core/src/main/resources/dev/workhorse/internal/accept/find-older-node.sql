-- Returns the name of a running node whose release predates schema version 6, or null. Such a node does not know
-- idempotency keys that stay reserved until their job ends (mode while-unfinished). It treats them as free, so it would
-- start a second job while the first one runs.
-- Locks: none.
-- Index: none; it scans worker, which is small.
select min(name) as old_node
from workhorse.worker
where batch_types is null
  and alive_until > workhorse.clock()
