-- Resumes a paused recurring job at :next_at, or earlier if an operator has requested a run. Returns no row if it is
-- not paused. :next_at is null if the recurring job has no further runs.
-- Locks: the recurring job.
-- Index: recurring_job_pk.
update workhorse.recurring_job
set next_at = least(recurring_job.next_at, cast(:next_at as timestamptz)),
    paused = null
where recurring_job.name = :name
  and recurring_job.paused is not null
returning recurring_job.name
