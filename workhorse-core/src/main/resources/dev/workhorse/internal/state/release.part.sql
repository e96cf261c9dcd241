-- Releases jobs that block.part.sql has blocked. Each job gets its concurrency key back in job_run, and becomes ready
-- if it is due, or else scheduled.
-- Expects releasing (at, concurrency_key): the current time, and the key from the job's row.
-- The including statement adds any further assignments, and the clauses "from releasing", "where" and "returning".
update workhorse.job_run
set state = case when job_run.run_at > releasing.at then 'scheduled' else 'ready' end,
    after_id = null,
    concurrency_key = releasing.concurrency_key
