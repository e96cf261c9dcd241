-- Says whether this role may read all that find-vacuum-blocker.sql and find-signs.sql need. Everybody may by default.
-- Trying it would abort the caller's transaction.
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
