-- Whether a row of job_run has an attempt behind it, and is not suspended. It is the condition of job_run_retrying_idx.
(attempt > case when state = 'running' then 1 else 0 end and not suspended)
