-- Counts the dead letters that are not dismissed, redriven or replaced, by queue and type. It scans only the latest
-- :max_scanned. Each "limit 1" keeps the planner from joining whole tables.
-- Locks: none.
-- Indexes: job_outcome_open_idx, job_pk, job_event_pk.
select dead.queue, dead.type, count(*) as jobs
from (
  select job_outcome.job_id
  from workhorse.job_outcome
  where job_outcome.state = 'failed'
    and not job_outcome.dismissed
  order by job_outcome.finished_at desc, job_outcome.job_id desc
  limit :max_scanned
) as scanned
cross join lateral (
  select
    job.queue, job.type,
    coalesce(job.newer_id, workhorse.successor(workhorse.served_parent(job.parent_id, job.redrive_of))) as newer_id
  from workhorse.job
  where job.id = scanned.job_id
  limit 1
) as dead
left join lateral (
  select true as redriven
  from workhorse.job_event
  where job_event.job_id = scanned.job_id
    and job_event.kind = 'redriven'
  limit 1
) as event on true
where dead.newer_id is null
  and event.redriven is null
group by dead.queue, dead.type
order by dead.queue, dead.type
