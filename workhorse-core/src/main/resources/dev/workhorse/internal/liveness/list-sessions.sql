-- Returns the process ids of this database's sessions, which every role may see, and says which server and which
-- session has answered. any_silent says whether find-silent-transactions.sql, which costs more, could find anything.
-- Locks: none.
select
  pg_backend_pid() as own_pid,
  pg_postmaster_start_time() as server_start,
  pg_is_in_recovery() as standby,
  array_agg(activity.pid) as pids,
  bool_or(
    \ir silent-transaction.part.sql
  ) is true as any_silent
from pg_catalog.pg_stat_activity as activity
where activity.datname = current_database()
