-- Returns, for each queue, since when its oldest work has been due without being ready, as ISO-8601 text. That includes
-- schedules, so that a queue without a worker shows that it needs one.
-- Locks: none.
-- Indexes: job_run_scheduled_idx, job_run_running_idx, job_run_pk, event_pending_idx, subscription_pk,
-- follow_up_noted_idx, link_notice_noted_idx, job_waiter_check_idx, job_waiter_watched_idx, recurring_job_next_idx.
with overdue as materialized (
  select workhorse.clock() as at
)
select queue, to_json(min(due_at)) #>> '{}' as ready_since
from (
  \ir due-work.part.sql
  union all
  (
    select schedule.queue, schedule.type, schedule.next_at
    from workhorse.recurring_job as schedule
    cross join overdue as moment
    where schedule.next_at < (select overdue.at from overdue)
      and
        \ir ../../recurring/still-declared.part.sql
    order by schedule.next_at
    limit :max_scanned
  )
) as due
where due_at is not null
group by queue
