-- Returns whether an attempt still has its lease, before the same transaction writes something for it.
-- Locks: the run, as may_write_step does.
-- Index: job_run_pk.
select workhorse.may_write_step(:job_id, :fence)
