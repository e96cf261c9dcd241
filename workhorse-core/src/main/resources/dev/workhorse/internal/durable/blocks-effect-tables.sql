-- Returns whether a session waits to lock a table or index that effects write to, and the current transaction is in its
-- way, directly or through other sessions. The tables of all job stores count, because one thread writes their effects.
-- The transaction is found by :pid, or by the advisory locks that tag it (see attempt_mark). On Citus there are only
-- the tags, because this statement runs in another session, on the data node. Shards have their id after the name.
-- Locks: no table of a job store, so it never queues behind the session that it looks for.
-- Reads pg_locks.
with recursive locks as materialized (
  select locktype, pid, granted, relation, classid, objid, objsubid
  from pg_catalog.pg_locks
  where database = (select oid from pg_catalog.pg_database where datname = current_database())
),
chain (pid) as (
  select locks.pid
  from locks
  left join pg_catalog.pg_index on pg_index.indexrelid = locks.relation
  join pg_catalog.pg_class as wanted on wanted.oid = coalesce(pg_index.indrelid, locks.relation)
  where locks.locktype = 'relation'
    and not locks.granted
    and wanted.relname ~ '^(job_run|checkpoint|job_failure)(_[0-9]+){0,1}$'
    and exists (select from pg_catalog.pg_class where relname = 'job_run' and relnamespace = wanted.relnamespace)
  union
  select blocker.pid
  from chain
  cross join lateral unnest(pg_blocking_pids(chain.pid)) as blocker (pid)
),
own as (
  select cast(:pid as integer) as pid
  union all
  select pid
  from locks
  where locktype = 'advisory'
    and objsubid = 1
    and (cast(classid as bigint) << 32 | cast(objid as bigint)) = any (
      workhorse.attempt_mark(:job_id, :fence)
        || cast(nullif(current_setting('workhorse_attempt.batch', true), '') as bigint[])
    )
)
select exists (select from chain where chain.pid in (select pid from own)) as blocks
