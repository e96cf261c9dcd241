-- Says whether this role may read all that find-vacuum-blocker.sql and find-signs.sql need. Everybody may by default.
-- Trying it would abort the caller's transaction.
-- Locks: none.
select
  has_table_privilege('pg_catalog.pg_stat_activity', 'select')
    and has_table_privilege('pg_catalog.pg_stat_progress_vacuum', 'select')
    and has_table_privilege('pg_catalog.pg_replication_slots', 'select')
    and has_table_privilege('pg_catalog.pg_prepared_xacts', 'select')
    and has_function_privilege('pg_catalog.pg_stat_get_activity(integer)', 'execute')
    and has_function_privilege('pg_catalog.pg_stat_get_progress_info(text)', 'execute')
    and has_function_privilege('pg_catalog.pg_get_replication_slots()', 'execute')
    and has_function_privilege('pg_catalog.pg_prepared_xact()', 'execute')
  as allowed
