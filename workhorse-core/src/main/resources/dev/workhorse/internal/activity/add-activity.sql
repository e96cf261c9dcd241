-- Adds the counts of a node to those of a minute. A node stores them soon after the minute they belong to, so they
-- count for that one. Locks the rows of that minute in the order of the index, for a moment. Index: activity_pk.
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
