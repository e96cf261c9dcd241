-- A condition on a row of job_outcome: the job is a dead letter that may still need attention. No operator has
-- dismissed it, and background maintenance has not flagged that another job has taken over its work. This is the
-- predicate of the partial index job_outcome_pending_idx.
(job_outcome.state = 'failed' and not job_outcome.dismissed and not job_outcome.taken_over)
