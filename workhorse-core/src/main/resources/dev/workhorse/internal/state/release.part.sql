-- Releases jobs that block.part.sql holds. Each gets its concurrency key back, and is ready if it is due, or scheduled.
-- Expects releasing (at, concurrency_key): the current time, and the key from the job's row.
-- The statement continues with further assignments, from releasing, where and returning.
update workhorse.job_run
set state = case when job_run.run_at > releasing.at then 'scheduled' else 'ready' end,
    after_id = null,
    concurrency_key = releasing.concurrency_key
