-- A condition: the run lies in one stretch of its queue. Expects stretch (rank, run_at, job_id, end_rank).
(-job_run.priority, job_run.run_at, job_run.job_id) > (stretch.rank, stretch.run_at, stretch.job_id)
  and -job_run.priority < stretch.end_rank
