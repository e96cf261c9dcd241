-- Lists the settings that the go-live check judges, as this session has them, and where each is set.
-- Locks: none.
-- Index: none.
select name, setting, source
from pg_catalog.pg_settings
where name in ('autovacuum', 'fsync', 'max_connections', 'statement_timeout', 'synchronous_commit', 'track_counts')
