-- An expression that classifies how far the job that owns a key has progressed:
-- - behind: it waits for another job to end;
-- - started: it is running, or suspended in a wait;
-- - retried: it has run before, and waits for another attempt;
-- - new: it has not run yet.
-- Expects the job's job_run row, and a row named replaceable with two columns: retry_fence, which is set if an operator
-- has retried the job, and forced, which is true for a debounced job that an operator has run early or again.
case
  when job_run.after_id is not null then 'behind'
  when job_run.state in ('running', 'waiting') or job_run.suspended then 'started'
  -- An attempt that its node released is not counted in job_run.attempt, but may have stored steps.
  when job_run.attempt > 0
    or replaceable.retry_fence is not null
    or (replaceable.forced and job_run.fence > 0 and not job_run.ahead)
    or (select true from workhorse.checkpoint where checkpoint.job_id = job_run.job_id limit 1)
    or (job_run.fence > 0 and (select true from workhorse.postponement(job_run.job_id)))
  then 'retried'
  else 'new'
end
