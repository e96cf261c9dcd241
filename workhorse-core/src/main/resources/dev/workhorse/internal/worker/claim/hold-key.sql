-- Lets a job that a test claimed from an ordered queue hold its concurrency key until it ends.
-- Locks: the run.
-- Index: job_run_pk.
update workhorse.job_run
set holds_key = true
where job_run.job_id = :job_id
  and job_run.concurrency_key is not null
