-- Returns the attempts of those given jobs that a node has claimed no later than :started_by.
-- Locks: none.
-- Index: job_run_pk.
select run.job_id, run.fence
from unnest(cast(:ids as uuid[])) as given (id)
cross join lateral (select job_id, fence, started_at from workhorse.job_run where job_id = given.id limit 1) as run
where run.started_at <= cast(:started_by as timestamptz)
