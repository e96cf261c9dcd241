-- Returns whether the current role may read the system views that find-vacuum-blocker.sql and find-pre-checks.sql use.
-- By default, every role may. The privileges are checked beforehand, because a denied read would abort the caller's
-- transaction.
-- Locks: none.
select
  has_table_privilege('pg_catalog.pg_stat_activity', 'SELECT')
    and has_table_privilege('pg_catalog.pg_stat_progress_vacuum', 'SELECT')
    and has_table_privilege('pg_catalog.pg_replication_slots', 'SELECT')
    and has_table_privilege('pg_catalog.pg_prepared_xacts', 'SELECT')
    and has_function_privilege('pg_catalog.pg_stat_get_activity(integer)', 'EXECUTE')
    and has_function_privilege('pg_catalog.pg_stat_get_progress_info(text)', 'EXECUTE')
    and has_function_privilege('pg_catalog.pg_get_replication_slots()', 'EXECUTE')
    and has_function_privilege('pg_catalog.pg_prepared_xact()', 'EXECUTE')
  as allowed
