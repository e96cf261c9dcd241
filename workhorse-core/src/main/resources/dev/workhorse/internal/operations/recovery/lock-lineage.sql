-- Waits until a job and its ancestors can be recovered. Until the transaction ends, no request can take the root's key,
-- and nobody else can recover a job under that root.
-- Locks: the job and its ancestors, the root first.
-- Index: job_pk.
select locked.id
from (select line.id from workhorse.lineage(:id) as line order by line.distance desc) as line
cross join lateral (
  select job.id
  from workhorse.job
  where job.id = line.id
  for no key update
) as locked
