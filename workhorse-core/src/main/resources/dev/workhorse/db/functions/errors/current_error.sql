-- Returns the error of a failed or superseded job, or of a live job's last failed attempt. Returns no row for other
-- jobs, or if the live job is suspended or an operator has retried it since.
-- Locks nothing. Indexes: job_outcome_pk, job_run_pk, job_event_pk.
-- A function because a search must filter by the error that it shows.
create function workhorse.current_error(of_job uuid) returns table (error jsonb)
language sql stable
as $$
  select job_outcome.error
  from workhorse.job_outcome
  where job_outcome.job_id = of_job
    and job_outcome.state in ('failed', 'superseded')
  union all
  select last.details
  from workhorse.job_run
  cross join lateral (
    select job_event.kind, job_event.details
    from workhorse.job_event
    where job_event.job_id = job_run.job_id
      and job_event.kind in ('attempt-failed', 'retried')
    order by job_event.id desc
    limit 1
  ) as last
  where job_run.job_id = of_job
    and job_run.attempt > 0
    and not job_run.suspended
    and last.kind = 'attempt-failed'
$$;
