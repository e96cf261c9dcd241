-- A subquery for the status of a recurring job: the state of its last job, when its next run is due, and since when it
-- has had no success. With a fixed delay, a last job that is retrying counts as unsuccessful at once, because no next
-- run will replace it.
-- Expects schedule, a row of recurring_job; job_outcome, the outcome of its last job or nulls; and moment.at.
select
  coalesce(
    job_outcome.state, (select cast(state as text) from workhorse.job_run where job_id = schedule.last_job_id)
  ) as last_state,
  case
    when schedule.next_at is null then null
    when schedule.run_now is not null or not schedule.fixed_delay then schedule.next_at
    else (
      select delayed.due_at
      from (
        \ir delayed-run.part.sql
      ) as delayed
      where (delayed.due_at > schedule.runs_until) is not true
    )
  end as next_at,
  case
    when job_outcome.state = 'succeeded' then null
    when job_outcome.state is not null
      or schedule.fixed_delay and (
        select
          \ir ../operations/query/may-retry.part.sql
        from workhorse.job_run
        where job_id = schedule.last_job_id
      )
    then coalesce(schedule.unsuccessful_since, schedule.last_at)
    else schedule.unsuccessful_since
  end as unsuccessful_since
