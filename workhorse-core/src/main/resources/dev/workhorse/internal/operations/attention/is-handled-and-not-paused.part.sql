-- A condition on a job in run (queue, type, concurrency_key): it has a handler, and no pause covers it.
(
  (run.queue, run.type) not in (
    select * from unnest(cast(:unhandled_queues as text[]), cast(:unhandled_types as text[]))
  )
  and not
    \ir ../../worker/pause/job-is-paused.part.sql
)
