-- Defines queue_state (at, held_back, capacity) for a claim from a queue without limits: its time, the jobs that wait
-- for a lingering handler, and :max_jobs, or 0 while the queue is paused. Index: queue_control_pk.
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
