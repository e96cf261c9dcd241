-- Stores a node's retention settings and configuration warnings, for the operators' page. Also deletes the rows of
-- nodes that have stopped reporting.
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
  :succeeded_ms, :failed_ms, :cancelled_ms, :events_ms, :runs_jobs, :name,
  cast(:warning_names as text[]), cast(:warning_texts as text[])
from (select workhorse.clock() as now) as clock
on conflict (id) do update
set reported_at = excluded.reported_at,
  valid_until = excluded.valid_until,
  warning_names = excluded.warning_names,
  warning_texts = excluded.warning_texts
