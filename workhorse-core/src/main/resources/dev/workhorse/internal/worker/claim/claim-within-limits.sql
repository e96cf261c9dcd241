-- Claims ready jobs of a queue that has limits, no more than may run and start.
-- With limits per concurrency key, the keys of one priority take turns, beginning where the last claim stopped; then
-- the next priority follows. The turns stop when they have found enough jobs or skipped many full keys. If there are
-- more jobs than capacity, those with and without a key have the same chance.
-- Returns the jobs, the queue's capacity and where the turns stopped, in at least one row, or no row if the queue is
-- paused. busy means that a key was locked, or that the turns found jobs which this statement's snapshot cannot see.
-- Locks: the queue's advisory lock if the whole queue has a limit, and waits for it; then the keys' advisory locks and
-- the runs, and skips those that are locked.
-- Indexes: job_run_ready_idx, job_run_turn_idx, job_run_running_idx, job_run_order_idx, queue_control_pk, start_log_pk,
-- job_pk.
with queue_state as materialized (
  select least(:max_jobs, (queue.limits).jobs) as capacity, (queue.limits).rate_free_at, queue.held_back
  from (
    select
      case
        when cast(:running as integer) is not null or cast(:starts as integer) is not null
        then workhorse.lock_queue(:queue, :running, :starts, :period_ms)
      end as limits,
      \ir held-back.part.sql
      as held_back
    from (select cast(:queue as text) as queue) as asked
    where
      \ir queue-is-open.part.sql
    offset 0
  ) as queue
),
turn as materialized (
  select turn.*
  from queue_state
  cross join lateral workhorse.lock_jobs_in_turns(
    (:queue, :types, queue_state.capacity, :running_per_key, :starts_per_key, :period_ms_per_key, :ordered),
    (:first_key, :rank, :round, :key), :max_skipped_keys, :freed_keys, queue_state.held_back
  ) as turn
  where :in_turns
    and queue_state.capacity > 0
),
keyless as (
  \ir ready-jobs.part.sql
    and (job_run.concurrency_key is null) is true
  order by -job_run.priority, job_run.run_at, job_run.job_id
  limit coalesce((select queue_state.capacity from queue_state), 0)
  for no key update skip locked
),
keyed as (
  \ir ready-jobs.part.sql
    and (job_run.concurrency_key is null) is false
    and not :in_turns
  order by -job_run.priority, job_run.run_at, job_run.job_id
  limit coalesce((select queue_state.capacity from queue_state), 0)
  for no key update skip locked
),
picked as materialized (
  select job_run.ctid as row_id, job_run.job_id, cast(:ordered as boolean) as ordered
  from workhorse.job_run
  where job_run.ctid = any (array(
    select unnest(turn.row_ids) from turn
    union all
    select keyless.row_id from keyless
    union all
    select keyed.row_id from keyed
  ))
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
  claimed.*
from queue_state
left join turn on true
left join counted on true
left join claimed on true
order by claimed.rank, claimed.run_at, claimed.job_id
