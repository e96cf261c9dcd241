-- Finds the transactions that keep a part of a job store locked while their clients are silent, as after their node has
-- vanished. A transaction that has only read counts if a session waits for it. The awaited ones come first.
-- A handler's transaction does not count, because the takeover of its job ends it. Its tag is a shared advisory lock
-- that is not one of the store's named locks.
-- Locks: none. It reads only the catalog, so no lock on a job table holds it up.
with store as (
  select pg_namespace.oid, pg_namespace.nspname as name
  from pg_catalog.pg_class
  join pg_catalog.pg_namespace on pg_namespace.oid = pg_class.relnamespace
  where pg_class.relname = 'job_run'
),
-- the locks of SchemaJdbc.tryLock and takeSharedLock
named_lock as (
  select store.name as store, hashtextextended('workhorse ' || work || ' of ' || store.name, 0) as id
  from store
  cross join unnest(array['maintenance', 'statistics', 'release of occurrences']) as work
),
held as materialized (
  select
    pg_locks.pid,
    coalesce(store.name, named_lock.store) as store,
    pg_locks.mode = 'AccessShareLock' as is_read,
    pg_locks.locktype = 'advisory' and pg_locks.mode = 'ShareLock' and named_lock.id is null as is_tag
  from pg_catalog.pg_locks
  left join pg_catalog.pg_class on pg_class.oid = pg_locks.relation
  left join store on store.oid = pg_class.relnamespace
  left join named_lock
    on pg_locks.locktype = 'advisory'
    and named_lock.id = (cast(pg_locks.classid as bigint) << 32 | cast(pg_locks.objid as bigint))
  where pg_locks.granted
),
blocker as materialized (
  select unnest(pg_blocking_pids(waiting.pid)) as pid
  from pg_catalog.pg_stat_activity as waiting
  where waiting.wait_event_type = 'Lock'
)
select
  \ir session-columns.part.sql,
  activity.xact_start,
  cast(extract(epoch from clock_timestamp() - activity.state_change) as bigint) as silent_s,
  locked.store,
  blocked.waiters
from pg_catalog.pg_stat_activity as activity
cross join lateral (select count(*) as waiters from blocker where blocker.pid = activity.pid) as blocked
cross join lateral (
  select min(held.store) filter (where not held.is_read or blocked.waiters > 0) as store
  from held
  where held.pid = activity.pid
  having not bool_or(held.is_tag)
) as locked
where locked.store is not null
  and
  \ir silent-transaction.part.sql
order by blocked.waiters desc, activity.state_change
limit cast(:max_rows as integer)
