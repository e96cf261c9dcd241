-- A condition on a row of job_run: the job lies in one range ("stretch") of the queue's claim order. The range begins
-- after a cursor, and ends before the rank end_rank. A rank is a negated priority.
-- Expects stretch (rank, run_at, job_id, end_rank).
(-job_run.priority, job_run.run_at, job_run.job_id) > (stretch.rank, stretch.run_at, stretch.job_id)
  and -job_run.priority < stretch.end_rank
