-- Parks those of the given ready jobs whose type or concurrency key is paused: gives each the rank of its pause, which
-- no claim reads (last_claimed_rank). Skips locked jobs.
-- Expects parking (row_id, queue, type, concurrency_key). Defines the CTE parked (job_id).
paused_part as materialized (
  select array_agg(row_id) as row_ids, workhorse.pause_rank(queue, type, concurrency_key) as rank
  from parking
  group by queue, type, concurrency_key
),
paused_run as materialized (
  select locked.row_id, part.rank
  from (select * from paused_part where paused_part.rank is not null offset 0) as part
  cross join lateral (
    select ctid as row_id from workhorse.job_run where ctid = any (part.row_ids) for no key update skip locked
  ) as locked
),
parked as (
  update workhorse.job_run
  set priority = -paused_run.rank
  from paused_run
  where job_run.ctid = paused_run.row_id
  returning job_run.job_id
)
