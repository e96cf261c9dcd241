-- Claims ready jobs of a queue without limits: by priority, then due time, then id. Claims nothing while the queue is
-- paused. Begins at the given cursors. Returns at least one row. The caller sorts the jobs.
-- left_since is the earliest due time of the jobs that a pause or a lingering handler has kept from this claim, so that
-- no cursor passes them.
-- For a lone job, most of the cost is setting up each plan node and column, even those that never run. So one scan
-- serves both kinds of jobs, and rare work is left to functions.
-- Locks: up to :max_jobs runs with a concurrency key and as many without; skips locked ones.
-- Indexes: job_run_ready_idx, job_run_pk, queue_control_pk, job_pk.
with
\ir queue-state.part.sql,
picked as materialized (
  select of_kind.row_id, of_kind.job_id, queue_state.at
  from queue_state
  cross join (values (true), (false)) as kind (keyless)
  cross join lateral (
    \ir next-in-line.part.sql
  ) as of_kind
  order by of_kind.rank, of_kind.run_at, of_kind.job_id
  limit :max_jobs
),
claiming as (
  select picked.*, cast(null as boolean) as ordered from picked
),
claimed as (
  \ir ../../state/claim.part.sql
)
select skipped.left_since, claimed.*
from (
  select
    case
      when queue_state.capacity = 0 then '-infinity'
      when queue_state.held_back <> '{}' then workhorse.ready_since(:queue, queue_state.held_back)
    end as left_since
  from queue_state
  offset 0
) as skipped
left join claimed on true
