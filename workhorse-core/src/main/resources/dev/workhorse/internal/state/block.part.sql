-- Blocks jobs until release.part.sql releases them. It is used for jobs that wait for their prerequisites, and for runs
-- of a recurring job that must not overlap. A blocked job is stored as waiting for itself (after_id = job_id), so
-- promote-jobs.sql never makes it ready.
-- The including statement adds any further assignments, and the clauses "where" and "returning".
update workhorse.job_run
set state = 'waiting',
    priority =
      \ir real-priority.part.sql,
    after_id = job_run.job_id
