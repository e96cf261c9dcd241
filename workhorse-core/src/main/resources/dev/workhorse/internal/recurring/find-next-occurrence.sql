-- Returns the milliseconds until the next future run of any recurring job that this node can start.
-- Locks: none.
-- Index: recurring_job_next_idx.
select ceil(date_part('epoch', recurring_job.next_at - workhorse.clock()) * 1000) as delay_ms
from workhorse.recurring_job
where recurring_job.next_at > (select workhorse.clock())
  and (recurring_job.declared_by is null or recurring_job.name = any (:declared))
  and recurring_job.zone <> all (:unknown_zones)
order by recurring_job.next_at
limit 1
