-- Returns a row if a worker of an older release serves a queue, so that a pause of a type or key would be refused.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
select true
where workhorse.older_worker(:queue) is not null
