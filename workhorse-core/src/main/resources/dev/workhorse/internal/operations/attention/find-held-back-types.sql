-- Finds the given queues that are late only because a lingering handler holds back a job of its key or schedule, and
-- returns the type of such a job. A queue with another late job has a backlog, which needs advice of its own. Paused
-- jobs, and those without a handler (the given pairs of queue and type), do not count.
-- A handler that was only superseded may be healthy, and does not count either. Each queue is judged at its :judged_at.
-- Locks: none.
-- Indexes: job_run_ready_idx, job_run_pk, job_pk, worker_pk, part_pause_end_idx; it scans lingering_handler, which is
-- small. Up to :max_scanned jobs are scanned per queue.
with held (id) as materialized (
  select unnest(workhorse.held_back_jobs())
)
select given.queue, held_back.type
from unnest(cast(:queues as text[]), cast(:judged_at as timestamptz[])) as given (queue, judged_at)
cross join lateral (
  select run.type
  from held
  cross join lateral (select * from workhorse.job_run where job_id = held.id limit 1) as run
  where run.queue = given.queue and run.state = 'ready'
    and run.type in (
      select type
      from workhorse.live_lingering_handler
      where cause <> 'superseded' and since < given.judged_at - :patience_ms * interval '1 millisecond'
    )
    and not
      \ir ../../worker/pause/job-is-paused.part.sql
  order by run.type
  limit 1
) as held_back
where not exists (
  select
  from (select * from workhorse.job_run where state = 'ready' and queue = given.queue limit :max_scanned) as run
  where run.job_id not in (table held) and run.run_at < given.judged_at - :late_ms * interval '1 millisecond'
    and
      \ir is-handled-and-not-paused.part.sql
)
