-- A condition that is true if no handler has begun a job: it was never claimed, or each claim was released unused.
-- Expects the job's job_run row.
(job_run.fence = 0 or (job_run.ahead and job_run.attempt = 0 and not workhorse.began_uncounted(job_run.job_id)))
