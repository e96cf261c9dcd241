-- Counts the held jobs by queue and type, among the :max_scanned that were held last. Each row describes its first job
-- in an order that holds still. Other jobs are never read, however many wait or retry.
-- A job that has just begun its next try still counts, so that its issue does not flicker.
-- Locks: none.
-- Indexes: job_event_held_idx, job_event_pk, job_run_pk.
with recent as materialized (
  select job_id
  from workhorse.job_event
  where
    \ir recent-holds.part.sql
  order by at desc
  limit :max_scanned
)
select distinct on (run.queue, run.type)
  run.queue, run.type, run.job_id, held.reason, held.step, held.wait, count(*) over alike as jobs,
  min(held.since) over alike as since, min(held.step) over alike <> max(held.step) over alike as has_other_steps,
  (select count(*) from recent) = :max_scanned as capped
from recent
cross join lateral (
  select job_id, queue, type, suspended, started_at from workhorse.job_run where job_id = recent.job_id limit 1
) as run
cross join lateral (
  \ir ../query/held-step.part.sql
) as held
where run.started_at is null or run.started_at > (select workhorse.clock()) - interval '10 seconds'
window alike as (partition by run.queue, run.type)
order by run.queue, run.type, held.reason, held.step, run.job_id
limit 1000
