-- Gives jobs that are not running another due time. A job that waits behind another keeps waiting. Any other is ready
-- if it is due, or scheduled.
-- Expects rescheduling (run_at, at), where at is the current time.
-- The statement continues with further assignments, from rescheduling, where and returning.
update workhorse.job_run
set state = case
      when job_run.after_id is not null then 'waiting'
      when rescheduling.run_at > rescheduling.at then 'scheduled'
      else 'ready'
    end,
    run_at = rescheduling.run_at
