-- Counts jobs by state, for the state filters of a search. Returns one count for each combination of two columns. The
-- column pool names the index scan that read the jobs. The column label is their state, or "ahead" for a prefetched
-- job, which was claimed before a thread was free.
-- A job that is retrying is also counted under the label "retrying".
-- It reads the jobs in :ids, and up to :max_jobs from the index of each state.
-- One scan, named "may-retry", only finds more jobs that could be retrying. Its rows have the label "none", so that
-- these jobs are not counted twice under their state.
-- With :candidates, it also returns the job ids, and does not check which jobs are retrying.
-- Locks: none.
-- Indexes: job_run_pk, job_outcome_pk, job_run_ready_idx, job_run_running_idx, job_run_scheduled_idx,
-- job_run_after_uq, job_run_setback_idx, job_outcome_finished_idx, job_outcome_kept_idx, job_event_pk.
with given as materialized (
  -- Hides the number of ids, so that each index is read in one pass whatever the planner estimates.
  select cast(:ids as uuid[]) as ids
),
run (pool, job_id, state, ahead, fence) as materialized (
  select 'given', job_id, state, ahead, fence
  from workhorse.job_run
  where job_id = any (cast((select ids from given) as uuid[]))
  union all
  (
    select 'ready', job_id, state, ahead, fence
    from workhorse.job_run
    where state = 'ready' and cast(:queue as text) is null
    order by queue
    limit :max_jobs
  )
  union all
  (
    select 'ready', job_id, state, ahead, fence
    from workhorse.job_run
    where state = 'ready' and queue = :queue
    order by concurrency_key is null, -priority, run_at
    limit :max_jobs
  )
  union all
  (
    select 'running', job_id, state, ahead, fence
    from workhorse.job_run
    where state = 'running'
    order by queue
    limit :max_jobs
  )
  union all
  (
    select 'later', job_id, state, ahead, fence
    from workhorse.job_run
    where state in ('scheduled', 'waiting') and after_id is null
    order by run_at
    limit :max_jobs
  )
  union all
  (
    select 'behind', job_id, state, ahead, fence
    from workhorse.job_run
    where after_id is not null
    order by after_id desc
    limit :max_jobs
  )
  union all
  (
    select 'may-retry', job_id, state, ahead, fence
    from workhorse.job_run
    where
      \ir ../operations/query/may-retry.part.sql
    order by run_at desc
    limit :max_jobs
  )
),
labeled (pool, label, job_id) as (
  select
    pool, case when pool = 'may-retry' then 'none' when state = 'running' and ahead then 'ahead' else concat(state) end,
    job_id
  from run
  union all
  select 'any', 'retrying', job_id
  from (select distinct job_id from run where fence > 0 and not :candidates offset 0) as claimed
  where (select true from workhorse.current_error(job_id) limit 1)
  union all
  select 'given', state, job_id from workhorse.job_outcome where job_id = any (cast((select ids from given) as uuid[]))
  union all
  select wanted.state, wanted.state, found.job_id
  from unnest(array['succeeded', 'failed', 'superseded', 'cancelled']) as wanted (state)
  cross join lateral (
    (
      select job_id
      from workhorse.job_outcome
      where state = wanted.state and keep_until is null
      order by finished_at desc
      limit :max_jobs
    )
    union all
    (
      select job_id
      from workhorse.job_outcome
      where state = wanted.state and keep_until is not null
      order by keep_until desc
      limit :max_jobs
    )
    limit :max_jobs
  ) as found
)
select
  pool, replace(label, 'superseded', 'failed') as label, count(*) as jobs,
  coalesce(array_agg(job_id) filter (where :candidates), '{}') as ids
from labeled
group by pool, label
