-- Returns the attempts of those given jobs that a node has claimed no later than :started_by, each with the rest
-- of its lease.
-- Locks: none.
-- Index: job_run_pk.
select
  run.job_id, run.fence,
  cast(greatest(0, extract(epoch from run.lease_until - (select workhorse.clock())) * 1000) as bigint) as lease_ms
from unnest(cast(:ids as uuid[])) as given (id)
cross join lateral (
  select job_id, fence, started_at, lease_until from workhorse.job_run where job_id = given.id limit 1
) as run
where run.started_at <= cast(:started_by as timestamptz)
