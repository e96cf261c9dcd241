-- A condition on a row of job_run: the job is running and has a concurrency key. It repeats the predicate of the
-- partial index job_run_holder_idx, and concat hides the state test from the planner. With a plain test, the planner
-- could choose job_run_running_idx, and read the running jobs of the whole queue to find those of one key.
(job_run.holds_key or (job_run.state = 'running' and job_run.concurrency_key is not null))
  and concat(job_run.state) = 'running'
