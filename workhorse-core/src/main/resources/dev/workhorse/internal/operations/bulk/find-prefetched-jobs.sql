-- Returns those of the given jobs that a live node has prefetched no later than :started_by, without having stored yet
-- whether their handlers have begun.
-- Locks: none.
-- Indexes: job_run_pk, worker_pk.
select given.id
from unnest(cast(:ids as uuid[])) as given (id)
cross join lateral (
  select ahead, started_at, lease_until, worker from workhorse.job_run where job_id = given.id limit 1
) as run
where run.ahead
  and run.started_at <= :started_by
  and run.lease_until >= workhorse.clock()
  and (select worker.alive_until > workhorse.clock() from workhorse.worker where worker.id = run.worker)
