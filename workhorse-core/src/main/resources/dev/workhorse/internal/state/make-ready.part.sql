-- Ends the wait of scheduled and waiting jobs. A job that waited for its due time or for a wake-up becomes ready at
-- once. A job that waited for another job to end (after_id) keeps its due time, and becomes scheduled if that time is
-- in the future.
-- Expects moment (at). The including statement adds the clauses "from moment", "where" and "returning".
update workhorse.job_run
set state = case when job_run.after_id is null or job_run.run_at <= moment.at then 'ready' else 'scheduled' end,
    run_at = case when job_run.after_id is null then least(job_run.run_at, moment.at) else job_run.run_at end,
    after_id = null
