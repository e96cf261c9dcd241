-- A condition on a row of job_run: the job may be retrying. Either it has used up one of its attempts, or it was
-- claimed before (fence > 0) and is scheduled again without having used one up, as when it was postponed. This is the
-- predicate of the partial index job_run_setback_idx.
-- A postponed job that is due again does not match, because its row looks like that of a dead letter that an operator
-- has retried. If those matched, a bulk retry would fill the index with jobs that are not retrying.
(not suspended and (attempt > case when state = 'running' then 1 else 0 end or (state = 'scheduled' and fence > 0)))
