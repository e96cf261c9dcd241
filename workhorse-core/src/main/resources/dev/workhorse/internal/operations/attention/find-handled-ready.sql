-- Counts the ready jobs of the given queues, except those of the given pairs of queue and type, and returns since when
-- the oldest has been due. It scans up to :max_rows jobs of each queue.
-- Locks: none.
-- Index: job_run_ready_idx.
select given.queue, ready.*
from unnest(cast(:queues as text[])) as given (queue)
cross join lateral (
  select
    count(*) filter (where handled) as jobs, min(run_at) filter (where handled) as ready_since,
    count(*) = :max_rows as capped
  from (
    select
      job_run.run_at,
      (job_run.queue, job_run.type) not in (
        select * from unnest(cast(:unhandled_queues as text[]), cast(:unhandled_types as text[]))
      ) as handled
    from workhorse.job_run
    where job_run.state = 'ready' and job_run.queue = given.queue
    limit :max_rows
  ) as scanned
) as ready
