-- Overrides the limits of a queue, or resets them if :limits is null. Keeps a history of the last 20 changes. Returns
-- no row if nothing changes.
-- Locks: the queue's override.
-- Index: queue_override_pk.
insert into workhorse.queue_override (queue, limits, changes)
select
  :queue, given.limits,
  jsonb_build_array(cast(:details as jsonb) || jsonb_build_object('at', workhorse.clock(), 'limits', given.limits))
from (select cast(:limits as jsonb) as limits) as given
where given.limits is not null
  or (select true from workhorse.queue_override where queue = :queue)
on conflict (queue) do update
set limits = excluded.limits,
  changes = (excluded.changes || queue_override.changes) - 20
where queue_override.limits is distinct from excluded.limits
returning queue
