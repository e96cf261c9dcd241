-- A condition on a ready job in run (queue, type, concurrency_key): it has a handler, its key is not in the CTE
-- waiting_key, and no pause covers it.
(
  (run.queue, run.type) not in (
    select * from unnest(cast(:unhandled_queues as text[]), cast(:unhandled_types as text[]))
  )
  and coalesce(run.concurrency_key, '') not in (table waiting_key)
  and not
    \ir ../../worker/pause/job-is-paused.part.sql
)
