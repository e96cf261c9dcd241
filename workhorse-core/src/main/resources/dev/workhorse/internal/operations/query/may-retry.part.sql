-- Whether a row of job_run may be retrying: it has used an attempt, or it is scheduled after a claim that used none.
-- It is the condition of job_run_setback_idx. A postponed job that is due looks like one that an operator has retried,
-- and is left out so that a mass retry cannot fill a scan.
(not suspended and (attempt > case when state = 'running' then 1 else 0 end or (state = 'scheduled' and fence > 0)))
