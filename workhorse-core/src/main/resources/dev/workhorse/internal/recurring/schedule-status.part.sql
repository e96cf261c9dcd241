-- A subquery that returns three facts about a recurring job: the state of the job that it created last (last_state),
-- when its next run is due (next_at), and since when its runs have not succeeded (unsuccessful_since). If each run
-- starts a fixed delay after the previous one ends, no new run replaces a run that is being retried. So such a run
-- counts as unsuccessful at once.
-- The enclosing query must provide: schedule, the recurring job's row in recurring_job; job_outcome, the outcome row of
-- its last job, or nulls if there is none; and moment.at, the current time.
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
