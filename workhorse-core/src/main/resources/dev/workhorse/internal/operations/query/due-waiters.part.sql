-- A subquery (job_id, due_at) for waiting jobs that should have been woken before overdue.at, but that no node has
-- processed yet. Their event has arrived, or their child or prerequisite has ended. A job may appear more than once.
-- A job with prerequisites is overdue no earlier than its own run_at. It is left out while one of its last 100
-- prerequisites is unfinished, unless its deadline has passed.
-- Expects overdue (at), with one row: the time before which work counts as overdue.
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
select dependent.job_id, case when run.run_at > dependent.noted_at then run.run_at else dependent.noted_at end
from (
  (
    select waiter.job_id, waiter.checked, nullif(notice.noted_at, '-infinity') as noted_at, false as expired
    from (
      select job_id, noted_at
      from workhorse.link_notice
      where not locked and noted_at < (select overdue.at from overdue)
      order by noted_at
      limit :max_scanned
    ) as notice
    cross join lateral (
      select job_id, checked from workhorse.job_waiter where watched_id = notice.job_id offset 0
    ) as waiter
    limit :max_scanned
  )
  union all
  (
    select job_id, checked, nullif(check_at, '-infinity'), watched_id is not null
    from workhorse.job_waiter
    where check_at < (select overdue.at from overdue)
    order by check_at
    limit :max_scanned
  )
) as dependent
cross join lateral (select run_at from workhorse.job_run where job_id = dependent.job_id limit 1) as run
where run.run_at < (select overdue.at from overdue)
  and (
    dependent.expired
    or (
      select true
      from (
        select job_id
        from workhorse.job_link
        where waiter_id = dependent.job_id and place > dependent.checked
        order by place desc
        limit 100
      ) as link
      cross join lateral (select from workhorse.job_run where job_run.job_id = link.job_id limit 1) as live
      limit 1
    ) is null
  )
