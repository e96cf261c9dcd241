-- Lists recurring jobs by name, starting at :from, with the state of the last job of each. With :troubled it lists only
-- those that are over a minute late or have been unsuccessful for over an hour, unless they are paused or their
-- declaration has lapsed.
-- Locks: none.
-- Indexes: recurring_job_pk, job_run_pk, job_outcome_pk.
select
  recurring_job.name, recurring_job.type, recurring_job.queue, recurring_job.cron, recurring_job.every_s,
  recurring_job.zone, recurring_job.overlap, recurring_job.catch_up, recurring_job.declared_by is not null as declared,
  recurring_job.next_at, status.lapsed, recurring_job.last_at, recurring_job.last_job_id, status.last_state,
  recurring_job.skipped, recurring_job.skipped_at, status.unsuccessful_since,
  recurring_job.paused ->> 'by' as paused_by, recurring_job.paused ->> 'reason' as pause_reason,
  cast(recurring_job.paused ->> 'at' as timestamptz) as paused_at
from workhorse.recurring_job
cross join (select workhorse.clock() as at offset 0) as moment
left join workhorse.job_outcome on job_outcome.job_id = recurring_job.last_job_id
cross join lateral (
  select
    coalesce(
      job_outcome.state, (select cast(state as text) from workhorse.job_run where job_id = recurring_job.last_job_id)
    ) as last_state,
    coalesce(recurring_job.declared_until < moment.at, false) as lapsed,
    case
      when job_outcome.state = 'succeeded' then null
      when job_outcome.state is not null then coalesce(recurring_job.unsuccessful_since, recurring_job.last_at)
      else recurring_job.unsuccessful_since
    end as unsuccessful_since
) as status
where recurring_job.name >= coalesce(cast(:from as text), '')
  and (
    not :troubled
    or (
      not status.lapsed
      and recurring_job.paused is null
      and (
        recurring_job.next_at < moment.at - interval '1 minute'
        or status.unsuccessful_since < moment.at - interval '1 hour'
      )
    )
  )
  -- This spares most schedules the lookup of their last job.
  and (
    not :troubled
    or recurring_job.next_at < (select workhorse.clock()) - interval '1 minute'
    or least(recurring_job.unsuccessful_since, recurring_job.last_at) < (select workhorse.clock()) - interval '1 hour'
  )
order by recurring_job.name
limit :max_rows
