-- Claims ready jobs of a queue that has no limits, by priority, then due time, then id. Claims nothing while the queue
-- is paused. The scan begins at the given cursors, to skip the index entries of already claimed jobs that await vacuum
-- (see next-in-line.part.sql). Returns one row per job, unsorted, or a single row without a job.
-- The column left_since is the earliest due time of the jobs that were skipped because of a pause or a lingering
-- handler (one that still runs after its attempt ended). The caller must not move a cursor past that time.
-- When only one job is claimed, most of the cost is initializing plan nodes and columns, even unused ones. So jobs with
-- and without a concurrency key share one scan node, and rare work is left to stored functions.
-- Locks: up to :max_jobs job_run rows with a concurrency key and as many without; skips locked ones.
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
