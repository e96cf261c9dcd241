-- Makes a job of an ordered queue occupy its concurrency key until it ends, so that no other job of that key starts
-- until then. Used when a test claims and runs one job on its own thread; ordinary claims set holds_key themselves.
-- Locks: the job_run row.
-- Index: job_run_pk.
update workhorse.job_run
set holds_key = true
where job_run.job_id = :job_id
  and job_run.concurrency_key is not null
