-- Counts the dead letters that are not dismissed, redriven or replaced, by queue and type. It scans only the latest
-- :max_scanned. The "limit 1" keeps the planner from joining whole tables.
-- Locks: none.
-- Indexes: job_outcome_open_idx, job_pk, job_event_pk.
with letter as materialized (
  select job.*
  from (
    select job_outcome.job_id
    from workhorse.job_outcome
    where job_outcome.state = 'failed'
      and not job_outcome.dismissed
    order by job_outcome.finished_at desc, job_outcome.job_id desc
    limit :max_scanned
  ) as scanned
  cross join lateral (
    select job.id, job.queue, job.type, job.parent_id, job.redrive_of, job.newer_id
    from workhorse.job
    where job.id = scanned.job_id
    limit 1
  ) as job
)
select queue, type, count(*) as jobs
from letter
where id not in (
  \ir taken-over.part.sql
)
group by queue, type
order by queue, type
