-- Whether a row of job_outcome is a dead letter that may be open: not dismissed, and not yet marked as taken over. It
-- is the condition of job_outcome_pending_idx.
(job_outcome.state = 'failed' and not job_outcome.dismissed and not job_outcome.taken_over)
