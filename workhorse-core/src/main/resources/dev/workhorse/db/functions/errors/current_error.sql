-- Returns the error to show for a job: the final error of a job that failed or was superseded (replaced by a newer
-- request), or the latest error of an unfinished job that is retrying, as the function last_setback finds it. Returns
-- no row for other jobs.
-- A job that was postponed and is due again also gets its error here, although the filter for retrying jobs in
-- may-retry.part.sql excludes it. For example, a job can be postponed if it fails while testing whether a queue that
-- its circuit breaker has paused works again.
-- Locks nothing. Indexes: job_outcome_pk, job_run_pk, job_event_pk.
-- This is a stored function because a search must filter by the error that it shows.
create function workhorse.current_error(of_job uuid) returns table (error jsonb)
language sql stable
as $$
  select job_outcome.error
  from workhorse.job_outcome
  where job_outcome.job_id = of_job
    and job_outcome.state in ('failed', 'superseded')
  union all
  select setback.error
  from (
    select not job_run.suspended and (job_run.attempt > 0 or job_run.fence > 0) as may_retry
    from workhorse.job_run
    where job_run.job_id = of_job
    limit 1
  ) as run
  cross join lateral (select * from workhorse.last_setback(of_job) where run.may_retry offset 0) as setback
$$;
