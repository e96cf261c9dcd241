-- Returns what may stand in the way of an erasure: a live node of 0.3.0 or earlier, which stores no version and does
-- not recognize erased jobs, and the isolation level of the transaction.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
select
  (select min(name) from workhorse.worker where version is null and alive_until > workhorse.clock()) as old_node,
  current_setting('transaction_isolation') as isolation
