-- Whether a row of job_run waits for the time of its next attempt, after one that was used up or postponed.
(
  state = 'scheduled' and not suspended
  and (attempt > 0 or (fence > 0 and (select true from workhorse.postponement(job_id)) is not null))
)
