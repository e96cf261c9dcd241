-- A condition for reports: whether a pause of a type or key covers a job, parked or not. Unlike claims (pause_rank), it
-- ignores a pause that has ended but that no worker has deleted yet, because its jobs need a worker.
-- Expects the job in run (queue, type, concurrency_key). Each list is read once and hashed, so it suits many jobs.
(
  (run.queue, run.type) in (
    select queue, type from workhorse.part_pause where concurrency_key = '' and until > (select workhorse.clock())
  )
  or (run.queue, coalesce(run.concurrency_key, '')) in (
    select queue, concurrency_key from workhorse.part_pause where type = '' and until > (select workhorse.clock())
  )
  or (run.queue, run.type, coalesce(run.concurrency_key, '')) in (
    select queue, type, concurrency_key
    from workhorse.part_pause
    where type <> '' and concurrency_key <> '' and until > (select workhorse.clock())
  )
)
