-- Finds what limits the connections of this session's user besides max_connections; -1 stands for no limit. None of it
-- applies to a superuser. PostgreSQL 15 has no reserved_connections.
-- Locks: none.
-- Index: those of the catalog.
select case when r.rolsuper then 0
            else cast(current_setting('superuser_reserved_connections') as int)
                 + coalesce(cast(current_setting('reserved_connections', true) as int), 0)
       end as reserved,
       case when r.rolsuper then -1 else d.datconnlimit end as of_database,
       case when r.rolsuper then -1 else r.rolconnlimit end as of_role
from pg_catalog.pg_roles r, pg_catalog.pg_database d
where r.rolname = session_user and d.datname = current_database()
