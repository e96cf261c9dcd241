-- Locks a job and its ancestors, the root first. Until the transaction ends, no request takes the root's key and nobody
-- else recovers a job of this workflow. Index: job_pk.
select locked.id
from (select line.id from workhorse.lineage(:id) as line order by line.distance desc) as line
cross join lateral (
  select job.id
  from workhorse.job
  where job.id = line.id
  for no key update
) as locked
