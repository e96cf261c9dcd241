-- Whether a row of job_run waits for the time of its next attempt, after one that was used up.
(state = 'scheduled' and attempt > 0 and not suspended)
