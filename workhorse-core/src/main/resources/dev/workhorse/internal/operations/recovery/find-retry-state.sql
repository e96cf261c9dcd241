-- Reads what decides the retry of a job: whether it is a dead letter, is dismissed, or was already retried by this
-- request, and any successor or other obstacle.
-- Locks: none.
-- Indexes: job_outcome_pk, job_event_pk, job_pk.
select
  exists (select from workhorse.job_outcome where job_id = :id and concat(state) = 'failed') as dead,
  exists (select from workhorse.job_outcome where job_id = :id and dismissed) as dismissed,
  exists (
    select
    from workhorse.job_event
    where job_event.job_id = :id
      and job_event.kind = 'retried'
      and job_event.details ->> 'request' = :request
  ) as repeated,
  workhorse.successor(:id) as successor_id,
  coalesce(workhorse.recovery_obstacle(:id, false), workhorse.child_obstacle(:id, :id, false)) as obstacle
