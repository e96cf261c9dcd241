-- Removes a node that is stopping, and all nodes that died more than a day ago.
-- Locks: their rows. Scans worker, which is small.
delete from workhorse.worker
where id = :id
  or alive_until < (select workhorse.clock()) - interval '1 day'
