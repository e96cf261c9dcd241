-- Claims ready jobs of a queue that has concurrency or rate limits, as many as those limits allow.
-- With limits per concurrency key (:in_turns is true), the keys of each priority are visited round robin, beginning
-- where the last claim stopped. If :search is set, the function search_keys first finds the keys that may start a job,
-- and only those are visited. The visit stops when it has found enough jobs, or has skipped :max_skipped_keys keys at
-- their limit. All other jobs are read in queue order, from the given cursors. If more jobs are found than may start,
-- jobs with and without a key have the same chance.
-- Returns no row if the queue is paused. Otherwise it returns at least one row, with the unsorted jobs, the queue's
-- capacity and the round-robin cursor for the next claim. The column busy is true if another transaction had locked a
-- key, or if the round robin found jobs which this statement's snapshot cannot see. left_since is the earliest due time
-- of the jobs that must wait for a lingering handler (one that still runs after its attempt ended).
-- Locks: the queue's advisory lock if the whole queue has a limit, and waits for it; then the keys' advisory locks and
-- the job_run rows, and skips those that are locked.
-- Indexes: job_run_ready_idx, job_run_turn_idx, job_run_running_idx, job_run_holder_idx, job_run_order_idx, job_run_pk,
-- queue_control_pk, start_log_pk, start_log_kept_idx, job_pk.
with queue_state as materialized (
  select
    least(:max_jobs, limits.jobs) as capacity, limits.rate_free_at, limits.earliest_start,
    \ir held-back.part.sql
    as held_back
  from (
    select asked.queue
    from (select cast(:queue as text) as queue) as asked
    where
      \ir queue-is-open.part.sql
    offset 0
  ) as open
  left join lateral (
    select *
    -- Use the earlier of the two times, because the database's clock may have been set back since the last count.
    from workhorse.lock_queue(open.queue, :running, :starts, :period_ms, least(
      cast(:running_since as timestamptz),
      workhorse.clock() - cast(:counted_ms_ago as bigint) * interval '1 millisecond'
    ))
    where cast(:running as integer) is not null or cast(:starts as integer) is not null
    offset 0
  ) as limits on true
),
turn as materialized (
  select turn.*
  from queue_state
  cross join lateral workhorse.lock_jobs_in_turns(
    (:queue, :types, queue_state.capacity, :running_per_key, :starts_per_key, :period_ms_per_key, :ordered),
    (:first_key, :rank, :round, :key), :max_skipped_keys, :freed_keys, queue_state.held_back, cast(:search as jsonb)
  ) as turn
  where :in_turns
    and queue_state.capacity > 0
),
in_line as (
  select of_kind.row_id
  from queue_state
  cross join (values (true), (false)) as kind (keyless)
  cross join lateral (
    \ir next-in-line.part.sql
  ) as of_kind
  where kind.keyless or not :in_turns
),
picked as materialized (
  select job_run.ctid as row_id, job_run.job_id, cast(:ordered as boolean) as ordered
  from workhorse.job_run
  where job_run.ctid = any (array(select unnest(turn.row_ids) from turn union all select in_line.row_id from in_line))
  order by -job_run.priority, case when :in_turns then random() end, job_run.run_at, job_run.job_id
  limit coalesce((select queue_state.capacity from queue_state), 0)
),
\ir claim-and-count.part.sql
select
  queue_state.capacity, (turn.stop).rank as at_rank, (turn.stop).round as at_round, (turn.stop).key as at_key,
  turn.early,
  :in_turns
    and (turn.busy or (select count(*) from picked) < least(queue_state.capacity, cardinality(turn.row_ids))) as busy,
  ceil(date_part('epoch', least(queue_state.rate_free_at, turn.rate_free_at) - workhorse.clock()) * 1000)
    as rate_free_ms,
  queue_state.earliest_start, turn.report,
  case when queue_state.held_back <> '{}' then workhorse.ready_since(:queue, queue_state.held_back) end as left_since,
  claimed.*
from queue_state
left join turn on true
left join counted on true
left join claimed on true
