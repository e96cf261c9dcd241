-- Ends a statement that lists a page of the jobs that match a filter, latest first. The row number :max_scanned is
-- returned even if it does not match, so that the caller can continue from there. The column passes says whether a row
-- matches. Each "limit 1" keeps the planner from joining whole tables.
-- Expects scanned (id, queue, type, priority, tags, created_at, row_no).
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
