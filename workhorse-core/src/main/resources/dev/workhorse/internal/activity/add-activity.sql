-- Adds one node's counts of requests and attempts to the per-minute totals of all nodes. Nodes store their counts just
-- after a minute ends, so the statement uses the minute of 30 seconds ago. For the counter named :maximum_kind (the
-- longest queue wait), it keeps the greater value instead of the sum.
-- Locks: the rows of that minute, in index order.
-- Index: activity_pk.
insert into workhorse.activity as activity (minute, queue, kind, count)
select
  date_trunc('minute', workhorse.clock() - interval '30 seconds', 'UTC'), counted.queue, counted.kind, counted.count
from unnest(cast(:queues as text[]), cast(:kinds as text[]), cast(:counts as bigint[])) as counted (queue, kind, count)
order by counted.queue, counted.kind
on conflict (minute, queue, kind) do update
set count = case
  when activity.kind = cast(:maximum_kind as text) then greatest(activity.count, excluded.count)
  else activity.count + excluded.count
end
