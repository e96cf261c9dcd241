-- Returns, for each queue, the due time of its oldest work that no node has made ready yet, as ISO-8601 text. Due
-- recurring jobs are included, so that a queue without any worker shows that it needs one.
-- A recurring job with a fixed delay is due when that delay is over. If its last job was purged, only a worker can work
-- out that time, so next_at is used instead.
-- Locks: none.
-- Indexes: job_run_scheduled_idx, job_run_running_idx, job_run_pk, event_pending_idx, subscription_pk,
-- follow_up_noted_idx, link_notice_noted_idx, job_waiter_check_idx, job_waiter_watched_idx, job_link_pk,
-- job_outcome_pk, recurring_job_next_idx.
with overdue as materialized (
  select
    workhorse.clock() as at, cast(null as text[]) as backlog_queues, cast(null as timestamptz[]) as backlogs_reached
)
select queue, to_json(min(due_at)) #>> '{}' as ready_since
from (
  \ir due-work.part.sql
  union all
  select schedule.queue, schedule.type, case
    when schedule.run_now is not null or not schedule.fixed_delay then schedule.next_at
    else (
      select case
        when delayed.ended_at = moment.at then schedule.next_at
        when delayed.due_at < moment.at and (delayed.due_at > schedule.runs_until) is not true then delayed.due_at
      end
      from (
        \ir ../../recurring/delayed-run.part.sql
      ) as delayed
    )
  end
  from (
    select schedule.*
    from workhorse.recurring_job as schedule
    cross join overdue as moment
    where schedule.next_at < (select overdue.at from overdue)
      and
        \ir ../../recurring/still-declared.part.sql
    order by schedule.next_at
    limit :max_scanned
  ) as schedule
  cross join overdue as moment
) as due
where due_at is not null
group by queue
