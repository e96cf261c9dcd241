-- Lists a page of the jobs that match a filter, latest first. It scans up to :max_scanned rows after the cursor. If the
-- scan reaches that limit, the last scanned row is returned too, so that the caller can continue from there. The column
-- passes says whether a row matches. Each "limit 1" keeps the planner from joining whole tables.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_pk.
with scanned as materialized (
  select
    job.id, job.queue, job.type, job.priority, job.tags, job.created_at,
    row_number() over (order by job.id desc) as row_no
  from workhorse.job
  where job.id < least(cast(:after_id as uuid), cast(:until as uuid), 'ffffffff-ffff-ffff-ffff-ffffffffffff')
    and job.id >= coalesce(cast(:from as uuid), '00000000-0000-0000-0000-000000000000')
  order by job.id desc
  limit :max_scanned
),
judged as (
  select
    scanned.*, coalesce(run.state, outcome.state) as state, coalesce(run.attempt, outcome.attempt) as attempt,
    run.run_at, outcome.finished_at,
    (cast(:queue as text) is null or scanned.queue = :queue)
      and (cast(:type as text) is null or scanned.type = :type)
      and (cast(:tag as text) is null or :tag = any (scanned.tags))
      and (cast(:state as text) is null or coalesce(run.state, outcome.state) = :state) as passes
  from scanned
  left join lateral (
    select job_run.state, job_run.attempt, job_run.run_at
    from workhorse.job_run
    where job_run.job_id = scanned.id
    limit 1
  ) as run on true
  left join lateral (
    select
      case job_outcome.state when 'superseded' then 'failed' else job_outcome.state end as state,
      job_outcome.attempt, job_outcome.finished_at
    from workhorse.job_outcome
    where job_outcome.job_id = scanned.id
    limit 1
  ) as outcome on true
)
select *
from judged
where passes
  or row_no = :max_scanned
order by id desc
limit :max_rows
