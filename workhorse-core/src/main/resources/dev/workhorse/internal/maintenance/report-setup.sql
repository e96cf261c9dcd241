-- Stores a node's configuration warnings and the store's retentions, which it applies, for the operators' page. Also
-- deletes the rows of nodes that have stopped reporting.
-- Locks: the node's row, and the removed ones; skips locked ones.
-- Index: node_setup_pk. It scans node_setup, which is small.
with gone as materialized (
  select id
  from workhorse.node_setup
  where valid_until <= (select workhorse.clock()) and id <> :id
  for update skip locked
),
removed as (
  delete from workhorse.node_setup where id = any (array(select id from gone))
)
insert into workhorse.node_setup (
  id, reported_at, valid_until, succeeded_ms, failed_ms, cancelled_ms, events_ms, runs_jobs, name,
  warning_names, warning_texts
)
select
  :id, now, now + cast(:valid_ms as bigint) * interval '1 millisecond',
  extract(epoch from retention.succeeded) * 1000, extract(epoch from retention.failed) * 1000,
  extract(epoch from retention.cancelled) * 1000, extract(epoch from retention.events) * 1000, :runs_jobs, :name,
  cast(:warning_names as text[]), cast(:warning_texts as text[])
from (select workhorse.clock() as now) as clock
cross join workhorse.retentions(true) as retention
on conflict (id) do update
set reported_at = excluded.reported_at,
  valid_until = excluded.valid_until,
  succeeded_ms = excluded.succeeded_ms,
  failed_ms = excluded.failed_ms,
  cancelled_ms = excluded.cancelled_ms,
  events_ms = excluded.events_ms,
  warning_names = excluded.warning_names,
  warning_texts = excluded.warning_texts
