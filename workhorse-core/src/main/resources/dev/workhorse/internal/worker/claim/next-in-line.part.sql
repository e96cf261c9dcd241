-- Selects and locks the first ready jobs of one kind, with or without a concurrency key. Reads stretches of the order
-- of claims, each from a cursor up to the priority of the next one, to skip the index entries of earlier claims that
-- await vacuum.
-- Expects queue_state (capacity, held_back) and kind (keyless) to the left of a lateral join.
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
  -- With limits that it cannot know, the planner expects few rows, and finds them again without reading job_run.
  limit queue_state.capacity
  for no key update skip locked
) as ready
limit queue_state.capacity
