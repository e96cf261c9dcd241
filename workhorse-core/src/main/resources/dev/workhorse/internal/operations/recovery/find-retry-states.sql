-- Reads the facts that decide whether each given job can be retried: whether it is a dead letter, whether it was
-- dismissed, whether this same request has already retried it, which job has taken over its work, and any other failed
-- precondition (obstacle). Returns one row per job, in the given order.
-- Locks: none.
-- Indexes: job_outcome_pk, job_event_pk, job_pk.
select
  given.id, outcome.dead, outcome.dismissed,
  (
    select true
    from workhorse.job_event
    where job_event.job_id = given.id
      and job_event.kind = 'retried'
      and job_event.details ->> 'request' = :request
    limit 1
  ) as repeated,
  workhorse.stand_in(workhorse.successor(given.id)) as successor_id,
  case when outcome.dead then
    coalesce(workhorse.recovery_obstacle(given.id, :in_bulk), workhorse.child_obstacle(given.id, given.id, false))
  end as obstacle
from unnest(cast(:ids as uuid[])) with ordinality as given (id, ord)
left join lateral (
  select state = 'failed' as dead, dismissed from workhorse.job_outcome where job_id = given.id limit 1
) as outcome on true
order by given.ord
