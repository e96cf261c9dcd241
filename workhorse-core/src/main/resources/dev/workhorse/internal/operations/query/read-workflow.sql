-- Reads the graph of the workflow around the job :workflow_id, for display. Walks up to :max_walked jobs and edges, and
-- returns the :max_rows that are nearest to that job. Jobs with the same type, state and neighbors, such as most
-- members of a group, are collapsed into one row with the id of the oldest. Besides the stored states, the state can be
-- "retrying" or "removed". Returns no row for an unknown job.
-- Locks: none.
-- Indexes: job_pk, job_child_uq, job_newer_idx, job_link_pk, job_link_job_idx, job_run_pk, job_outcome_pk.
with recursive
\ir ../../link/walk-workflow.part.sql,
numbered as materialized (
  select id, to_id, kind, cardinality(twins) as jobs, row_number() over () as row_no from walked
),
placed as (
  -- Jobs with the same neighbors have the same sum of hashes, which saves sorting the neighbors.
  select side.id, min(walked.row_no) as row_no, sum(side.neighbor) as neighbors,
    coalesce(max(walked.jobs), 1) as jobs
  from numbered as walked
  cross join lateral (
    values
      (walked.id, uuid_hash_extended(walked.to_id, 2 * cast(hashtext(walked.kind) as bigint))),
      (walked.to_id, uuid_hash_extended(walked.id, 2 * cast(hashtext(walked.kind) as bigint) + 1))
  ) as side (id, neighbor)
  where side.id is not null
  group by side.id
),
alike as materialized (
  select
    cast(min(cast(placed.id as text) collate "C") as uuid) as id, min(placed.row_no) as row_no, job.type, job.queue,
    coalesce(run.state, replace(outcome.state, 'superseded', 'failed'), 'removed') as state,
    sum(placed.jobs) as jobs, bool_or(placed.id = :workflow_id) as has_start
  from placed
  left join lateral (select type, queue from workhorse.job where job.id = placed.id limit 1) as job on true
  left join lateral (
    select case when
      \ir awaits-retry.part.sql
    then 'retrying' else cast(state as text) end as state
    from workhorse.job_run
    where job_id = placed.id
    limit 1
  ) as run on true
  left join lateral (
    select state from workhorse.job_outcome where job_id = placed.id and run.state is null limit 1
  ) as outcome on true
  group by placed.neighbors, job.type, job.queue, 5
),
-- The subquery hides the array's size from the planner, so that it uses a hash table for the "in" tests below.
kept as materialized (
  select unnest((select array_agg(id) from alike)) as id
)
select shown.*, (select sum(weight) from walked) >= :max_walked as capped
from (
  select row_no, id, cast(null as uuid) as to_id, null as kind, type, state, jobs, has_start from alike
  union all
  select row_no, id, to_id, kind, null, null, null, null
  from numbered
  where (id in (select kept.id from kept)) is true and (to_id in (select kept.id from kept)) is true
) as shown
order by shown.row_no
limit :max_rows
