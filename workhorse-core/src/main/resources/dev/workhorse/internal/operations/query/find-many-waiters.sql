-- Tells whether there are more than :few held jobs, or more than :few waits, which finished jobs keep.
-- Locks: none.
-- Indexes: job_run_after_uq, job_wait_pk.
select coalesce(
  (select true from workhorse.job_run where after_id is not null order by after_id offset :few limit 1),
  (select true from workhorse.job_wait order by job_id offset :few limit 1),
  false
) as many
