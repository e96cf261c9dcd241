-- Makes a recurring job due now, even while it is paused. Records the actor and the reason for the job that it starts.
-- Locks: the recurring job.
-- Index: recurring_job_pk.
update workhorse.recurring_job
set next_at = least(recurring_job.next_at, workhorse.clock()),
    run_now = cast(:details as jsonb)
where recurring_job.name = :name
returning recurring_job.name
