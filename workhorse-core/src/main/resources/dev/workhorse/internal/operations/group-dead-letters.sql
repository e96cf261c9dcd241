-- Groups failed jobs that pass a filter by type and class of the last exception, the group that failed last first.
-- Skips dismissed, redriven and replaced ones. Looks at a bounded number of them, the latest; the limits of one
-- keep the planner from reading whole tables for a join. Locks nothing.
-- Indexes: job_outcome_failed_idx, job_pk, job_event_pk.
with looked as materialized (
  select job_outcome.job_id, job_outcome.finished_at, job_outcome.error_type
  from workhorse.job_outcome
  where job_outcome.state = 'failed'
    and not job_outcome.dismissed
    and job_outcome.finished_at >= coalesce(cast(:failed_from as timestamptz), '-infinity')
    and job_outcome.finished_at < coalesce(cast(:failed_until as timestamptz), 'infinity')
    and (cast(:error_type as text) is null or job_outcome.error_type = :error_type)
  order by job_outcome.finished_at desc, job_outcome.job_id desc
  limit :looked
),
grouped as (
  select
    dead.type, looked.error_type, count(*) as jobs, min(looked.finished_at) as first_at,
    max(looked.finished_at) as latest_at,
    (array_agg(looked.job_id order by looked.finished_at desc))[1] as latest_id
  from looked
  cross join lateral (
    select
      job.queue, job.type,
      coalesce(job.newer_id, workhorse.successor(workhorse.served_parent(job.parent_id, job.redrive_of))) as newer_id
    from workhorse.job
    where job.id = looked.job_id
    limit 1
  ) as dead
  left join lateral (
    select true as redriven
    from workhorse.job_event
    where job_event.job_id = looked.job_id
      and job_event.kind = 'redriven'
    limit 1
  ) as event on true
  where (cast(:queue as text) is null or dead.queue = :queue)
    and (cast(:type as text) is null or dead.type = :type)
    and dead.newer_id is null
    and event.redriven is null
  group by dead.type, looked.error_type
)
select grouped.*, job_outcome.error ->> 'message' as error_message
from grouped
join workhorse.job_outcome on job_outcome.job_id = grouped.latest_id
order by grouped.latest_at desc
limit 1000
