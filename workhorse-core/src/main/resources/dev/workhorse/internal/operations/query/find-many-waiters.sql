-- A cheap pre-check that decides how to search for stuck workflows: returns whether many jobs may be waiting for other
-- jobs. That is the case if more than :few jobs are blocked by other jobs, or if job_wait has more than :few rows. The
-- second count is only an upper bound, because finished jobs keep their rows in job_wait.
-- Locks: none.
-- Indexes: job_run_after_uq, job_wait_pk.
select coalesce(
  (select true from workhorse.job_run where after_id is not null order by after_id offset :few limit 1),
  (select true from workhorse.job_wait order by job_id offset :few limit 1),
  false
) as many
