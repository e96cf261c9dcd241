-- Pauses a recurring job, and records the actor and the reason. A run that an operator has requested still starts.
-- Returns no row if it is unknown or already paused.
-- Locks: the recurring job.
-- Index: recurring_job_pk.
update workhorse.recurring_job
set next_at = case when recurring_job.run_now is not null then recurring_job.next_at end,
    paused = cast(:details as jsonb) || jsonb_build_object('at', workhorse.clock())
where recurring_job.name = :name
  and recurring_job.paused is null
returning recurring_job.name
