-- A condition on a ready job in run (queue, type, concurrency_key): it has a handler, its key is not in the CTE
-- waiting_key, and no pause covers it.
(
  coalesce(run.concurrency_key, '') not in (table waiting_key)
  and
    \ir is-handled-and-not-paused.part.sql
)
