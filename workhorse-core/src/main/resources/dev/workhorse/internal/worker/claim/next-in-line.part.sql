-- A subquery that selects and locks the first ready jobs of a queue, either those with a concurrency key or those
-- without. Earlier claims leave dead index entries until vacuum runs. To skip those, it reads the index in ranges
-- ("stretches"), each from one of the given cursors up to the priority of the next cursor.
-- Expects, to the left of a lateral join, queue_state (capacity: the max number of jobs; held_back: the ids of jobs to
-- skip) and kind (keyless: whether to select the jobs without a concurrency key).
select ready.*
from (
  select
    unnest(cast(:after_ranks as bigint[])) as rank, unnest(cast(:after_run_ats as timestamptz[])) as run_at,
    unnest(cast(:after_ids as uuid[])) as job_id, unnest(cast(:end_ranks as bigint[])) as end_rank
) as stretch
cross join lateral (
  \ir ready-jobs.part.sql
    and (job_run.concurrency_key is null) = kind.keyless
    and
      \ir within-stretch.part.sql
  order by -job_run.priority, job_run.run_at, job_run.job_id
  -- The planner cannot know the value of this limit, so it expects few rows, and the update finds them again without
  -- scanning job_run.
  limit queue_state.capacity
  for no key update skip locked
) as ready
limit queue_state.capacity
