-- A condition on a row of job_run: the job is scheduled for another attempt, after an attempt that failed or was
-- postponed.
(
  state = 'scheduled' and not suspended
  and (attempt > 0 or (fence > 0 and (select true from workhorse.postponement(job_id)) is not null))
)
