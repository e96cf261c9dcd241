-- Lets a job that was claimed manually from an ordered queue hold its key until it ends. Index: job_run_pk.
update workhorse.job_run
set holds_key = true
where job_run.job_id = :job_id
  and job_run.concurrency_key is not null
