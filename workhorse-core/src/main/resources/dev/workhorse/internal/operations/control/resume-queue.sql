-- Resumes a queue, whatever paused it. Returns no row if it is not paused, or its pause has ended.
-- Locks: the queue's row in queue_control.
-- Index: queue_control_pk.
with resumed as (
  delete from workhorse.queue_control
  where queue = :queue
  returning *
)
select queue_control.queue
from resumed as queue_control
cross join (select workhorse.clock() as at) as moment
where
  \ir ../../worker/pause/pause-is-active.part.sql
