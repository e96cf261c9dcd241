-- Ends the wait of scheduled and waiting jobs. A job that waited for a time or a wake-up is ready at once. One that
-- waited behind another job keeps its due time, and is scheduled if that lies ahead.
-- Expects moment (at). The statement continues with from moment, where and returning.
update workhorse.job_run
set state = case when job_run.after_id is null or job_run.run_at <= moment.at then 'ready' else 'scheduled' end,
    run_at = case when job_run.after_id is null then least(job_run.run_at, moment.at) else job_run.run_at end,
    after_id = null
