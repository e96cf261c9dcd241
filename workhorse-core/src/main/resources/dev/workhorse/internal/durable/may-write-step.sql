-- Returns whether a job attempt still has its lease. Run it before the same transaction writes something on behalf of
-- that attempt.
-- Locks: the job_run row, as may_write_step does.
-- Index: job_run_pk.
select workhorse.may_write_step(:job_id, :fence)
