-- A condition on a row of job_run: the job may be retrying. Either an earlier attempt was counted, or the job is
-- scheduled again after a claim whose attempt was not counted, such as a postponed one. This is the predicate of the
-- partial index job_run_setback_idx.
-- A postponed job that is due again does not match. It cannot be told from a job that an operator has retried, and a
-- bulk retry must not flood the scans of this index.
(not suspended and (attempt > case when state = 'running' then 1 else 0 end or (state = 'scheduled' and fence > 0)))
