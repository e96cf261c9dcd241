-- Whether a row of job_run may have been postponed without ever using an attempt. It is the condition of
-- job_run_postponed_idx.
(attempt = 0 and fence > 0)
