-- Finds the process id of this session's backend.
-- Locks: none.
-- Index: none.
select pg_backend_pid() as pid
