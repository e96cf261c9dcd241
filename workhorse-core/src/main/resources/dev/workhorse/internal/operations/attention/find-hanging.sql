-- Counts the running jobs that seem to hang, by queue and type. It reads up to :max_scanned of those that started more
-- than :patience_ms ago.
-- A job with a timeout hangs if it outlives that by the patience. Any other job hangs if it has stored neither progress
-- nor a step for twice the longest run of its type, and at least for the patience. If the type has no run yet, the
-- bound is :first_run_ms.
-- Locks: none.
-- Indexes: job_run_running_idx, job_pk, job_progress_pk, checkpoint_pk, longest_run_pk, worker_pk.
with moment as materialized (
  select workhorse.clock() as at, cast(:patience_ms as bigint) * interval '1 millisecond' as patience
),
running as materialized (
  select job_id, queue, type, started_at, lease_until, worker
  from workhorse.job_run
  where state = 'running' and not ahead and started_at < (select moment.at - moment.patience from moment)
  limit :max_scanned
),
judged as (
  select
    running.queue, running.type, facts.longest_ms, facts.timeout_ms,
    case when facts.timeout_ms is null then greatest(running.started_at, facts.active_at) else running.started_at end
      as since
  from running
  cross join moment
  left join lateral (select * from workhorse.worker where worker.id = running.worker limit 1) as node on true
  cross join lateral (
    select
      cast(coalesce(
        (select options ->> 'executionTimeout' from workhorse.job where job.id = running.job_id),
        node.timeouts_ms ->> running.type
      ) as bigint) as timeout_ms,
      (select run_ms from workhorse.longest_run where longest_run.type = running.type) as longest_ms,
      greatest(
        (select stored_at from workhorse.job_progress where job_id = running.job_id),
        (select max(stored_at) from workhorse.checkpoint where job_id = running.job_id)
      ) as active_at
    offset 0
  ) as facts
  -- The others have lost their node.
  where greatest(running.lease_until, node.alive_until) > moment.at
)
select
  queue, type, count(*) as jobs, min(since) as since, max(longest_ms) as longest_ms,
  bool_and(timeout_ms is not null) as has_timeout, (select count(*) from running) = :max_scanned as capped
from judged
cross join moment
where moment.at - judged.since > case
  when timeout_ms is not null then timeout_ms * interval '1 millisecond' + moment.patience
  else greatest(moment.patience, coalesce(2 * longest_ms, cast(:first_run_ms as bigint)) * interval '1 millisecond')
end
group by queue, type
order by jobs desc, queue, type
limit 1000
