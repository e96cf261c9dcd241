-- How far the holder of a key has come: new, behind a started job, started, or to be retried.
-- Expects job_run and replaceable (retry_fence, forced).
case
  when job_run.after_id is not null then 'behind'
  when job_run.state in ('running', 'waiting') or job_run.suspended then 'started'
  -- a released attempt is not counted, but may have stored steps
  when job_run.attempt > 0
    or replaceable.retry_fence is not null
    or (replaceable.forced and job_run.fence > 0 and not job_run.ahead)
    or (select true from workhorse.checkpoint where checkpoint.job_id = job_run.job_id limit 1)
    or (job_run.fence > 0 and (select true from workhorse.postponement(job_run.job_id)))
  then 'retried'
  else 'new'
end
