-- Finds the session that holds an advisory lock in this database.
-- Locks: none.
select
  \ir session-columns.part.sql
from pg_catalog.pg_locks
join pg_catalog.pg_stat_activity as activity on activity.pid = pg_locks.pid
where pg_locks.locktype = 'advisory'
  and pg_locks.granted
  and (cast(pg_locks.classid as bigint) << 32 | cast(pg_locks.objid as bigint)) = cast(:id as bigint)
  and activity.datname = current_database()
