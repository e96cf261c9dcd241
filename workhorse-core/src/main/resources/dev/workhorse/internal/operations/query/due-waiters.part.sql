-- The jobs for which an event, a child or a prerequisite came before overdue.at, and that no node has looked at since,
-- as a query of (job_id, due_at). A job may appear more than once.
-- Expects overdue (at), with one row.
select awaiting.id as job_id, pending.emitted_at as due_at
from (
  \ir pending-events.part.sql
) as pending
cross join lateral workhorse.jobs_awaiting(pending.name, pending.payload, pending.emitted_at) as awaiting (id)
union all
select wake.job_id, nullif(wake.noted_at, '-infinity')
from (
  select job_id, noted_at
  from workhorse.follow_up
  where kind = 'wake' and noted_at < (select overdue.at from overdue)
  order by noted_at
  limit :max_scanned
) as wake
where (select not workhorse.still_waits(job_id, fence) from workhorse.job_run where job_id = wake.job_id)
union all
(
  select waiter.job_id, nullif(notice.noted_at, '-infinity')
  from (
    select job_id, noted_at
    from workhorse.link_notice
    where not locked and noted_at < (select overdue.at from overdue)
    order by noted_at
    limit :max_scanned
  ) as notice
  cross join lateral (select job_id from workhorse.job_waiter where watched_id = notice.job_id offset 0) as waiter
  limit :max_scanned
)
union all
(
  select job_id, nullif(check_at, '-infinity')
  from workhorse.job_waiter
  where check_at < (select overdue.at from overdue)
  order by check_at
  limit :max_scanned
)
