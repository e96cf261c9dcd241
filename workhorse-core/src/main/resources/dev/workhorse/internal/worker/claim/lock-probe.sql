-- Locks the circuit breaker of a queue if its next trial job (probe) is due. If it got the lock, it returns one row
-- with the ids of the jobs that have failed so far: those that opened the breaker, and earlier probes.
-- Locks: the queue's row in queue_control; skips it if it is locked.
-- Indexes: queue_control_pk, job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
)
select queue_control.probed
from workhorse.queue_control
cross join moment
where queue_control.queue = :queue
  and
    \ir ../pause/probe-is-due.part.sql
for update of queue_control skip locked
