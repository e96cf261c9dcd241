-- Claims ready jobs of a queue without limits: by priority, then due time, then id. Claims nothing while the queue is
-- paused. Reads stretches of that order, each from a cursor up to the priority of the next one, to skip the index
-- entries of earlier claims that await vacuum. The caller sorts the returned jobs by position.
-- left_since is the earliest due time of the jobs that a pause or a lingering handler has kept from this claim, so that
-- no cursor passes them. If there is such a time and no job, it comes in a row of its own.
-- Locks: up to :max_jobs runs with a concurrency key and as many without; skips locked ones.
-- Indexes: job_run_ready_idx, job_run_pk, queue_control_pk, job_pk.
with moment as materialized (
  select workhorse.clock() as at
),
queue_state as materialized (
  select
    \ir held-back.part.sql
    as held_back,
    \ir queue-is-open.part.sql
    as is_open
  from (select cast(:queue as text) as queue) as asked
),
stretch as materialized (
  select *
  from unnest(
    cast(:after_ranks as smallint[]), cast(:after_run_ats as timestamptz[]), cast(:after_ids as uuid[]),
    cast(:end_ranks as smallint[])
  ) as given (rank, run_at, job_id, end_rank)
  where (select queue_state.is_open from queue_state)
),
keyless as materialized (
  select ready.*
  from stretch
  cross join lateral (
    \ir ready-jobs.part.sql
      and (job_run.concurrency_key is null) is true
      and
        \ir within-stretch.part.sql
    order by -job_run.priority, job_run.run_at, job_run.job_id
    limit :max_jobs
    for no key update skip locked
  ) as ready
  limit :max_jobs
),
keyed as materialized (
  select ready.*
  from stretch
  cross join lateral (
    \ir ready-jobs.part.sql
      and (job_run.concurrency_key is null) is false
      and
        \ir within-stretch.part.sql
    order by -job_run.priority, job_run.run_at, job_run.job_id
    limit :max_jobs
    for no key update skip locked
  ) as ready
  limit :max_jobs
),
-- Arrays keep the planner from expecting so many rows that it reads all of job_run to find them again.
picked as (
  select array_agg(first.row_id) as row_ids, array_agg(first.job_id) as job_ids
  from (select * from keyless union all select * from keyed order by rank, run_at, job_id limit :max_jobs) as first
),
claiming as (
  select next.*, cardinality(picked.job_ids) as last_position, cast(null as boolean) as ordered
  from picked
  cross join unnest(picked.row_ids, picked.job_ids) with ordinality as next (row_id, job_id, position)
),
claimed as (
  \ir ../../state/claim.part.sql,
    claiming.position,
    case when claiming.position = claiming.last_position then job_run.run_at end as last_run_at
),
skipped as materialized (
  select
    case when not queue_state.is_open then '-infinity' else (
      select min((
        select job_run.run_at
        from workhorse.job_run
        where job_run.job_id = held.job_id
          and concat(job_run.queue) = :queue
          and concat(job_run.state) = 'ready'
      ))
      from unnest(queue_state.held_back) as held (job_id)
    ) end as left_since
  from queue_state
)
select skipped.left_since, claimed.*
from skipped
left join claimed on true
where claimed.job_id is not null or skipped.left_since is not null
