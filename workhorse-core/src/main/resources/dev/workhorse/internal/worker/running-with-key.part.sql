-- A condition: the run is running and has a concurrency key, in the terms of job_run_holder_idx. With a plain test of
-- the state, the planner could choose job_run_running_idx, and read the whole queue for one key.
(job_run.holds_key or (job_run.state = 'running' and job_run.concurrency_key is not null))
  and concat(job_run.state) = 'running'
