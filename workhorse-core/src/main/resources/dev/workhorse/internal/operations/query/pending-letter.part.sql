-- A condition on a row of job_outcome: the job is a dead letter that may still need attention. It was not dismissed,
-- and maintenance has not flagged it as taken over by a redrive or a newer job. This is the predicate of the partial
-- index job_outcome_pending_idx.
(job_outcome.state = 'failed' and not job_outcome.dismissed and not job_outcome.taken_over)
