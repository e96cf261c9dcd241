-- Defines queue_state, one row with the inputs of a claim from a queue without limits. at is the time of the claim,
-- held_back has the ids of the jobs that must wait for a lingering handler (one that still runs after its attempt
-- ended), and capacity is :max_jobs, or 0 while the queue is paused.
-- Index: queue_control_pk.
queue_state as materialized (
  select
    workhorse.clock() as at,
    \ir held-back.part.sql
    as held_back,
    case
      when
        \ir queue-is-open.part.sql
      then cast(:max_jobs as integer)
      else 0
    end as capacity
  from (select cast(:queue as text) as queue) as asked
)
