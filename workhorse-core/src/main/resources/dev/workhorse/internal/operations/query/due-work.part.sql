-- A subquery (queue, type, due_at) for work that was due before overdue.at, but that no node has made ready yet: due
-- jobs, jobs with an expired lease, undispatched events, and waiting jobs that should have been woken. Reads up to
-- :max_scanned rows of each kind.
-- Expects overdue (at, backlog_queues, backlogs_reached), with one row. It skips the jobs of each of backlog_queues
-- that are due since its time in backlogs_reached.
-- Jobs of a paused type or key are left out, unless the scan is full. Then other jobs may be due behind them.
select queue, type, run_at as due_at
from (
  select *, count(*) over () as scanned
  from (
    select queue, type, concurrency_key, run_at
    from workhorse.job_run
    where state in ('scheduled', 'waiting') and after_id is null and run_at < (select overdue.at from overdue)
      and (
        run_at >= (select backlogs_reached from overdue)[array_position((select backlog_queues from overdue), queue)]
      ) is not true
    order by run_at
    limit :max_scanned
  ) as first_due
) as run
where run.scanned = :max_scanned or not
  \ir ../../worker/pause/job-is-paused.part.sql
union all
-- Expired leases count only if the node is dead. A live node may be unable to renew a lease while its own handler has
-- locked the row.
(
  select queue, type, lease_until
  from workhorse.job_run
  where state = 'running'
    and lease_until < (select overdue.at from overdue)
    and (select true from workhorse.worker where id = job_run.worker and alive_until > workhorse.clock()) is null
  limit :max_scanned
)
union all
select subscription.queue, subscription.type, pending.emitted_at
from (
  \ir pending-events.part.sql
) as pending
cross join lateral (
  select queue, type
  from workhorse.subscription
  where subscription.event = pending.name
    and subscription.type > coalesce(pending.dispatched_to, '')
    and subscription.ended_at is null
    and workhorse.matches(pending.payload, subscription.filter)
  offset 0
) as subscription
union all
select run.queue, run.type, waiter.due_at
from (
  select job_id, min(due_at) as due_at
  from (
    \ir due-waiters.part.sql
  ) as noted
  group by job_id
) as waiter
cross join lateral (
  select queue, type from workhorse.job_run where job_id = waiter.job_id and state = 'waiting' limit 1
) as run
