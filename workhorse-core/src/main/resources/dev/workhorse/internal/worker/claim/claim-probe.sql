-- Claims one trial job (a "probe") from a queue whose circuit breaker is open, within the queue's limits. Failing jobs
-- tend to be similar and to be adjacent in the queue, so the strategy varies with the probe's number (column turn):
--
--   0, the first   the next job in line
--   1, 3, 5, ...   the newest job
--   2, 4, 6, ...   the job whose type, priority and key the fewest earlier probes have had. Among equals, it takes the
--                  job whose combination of these three is rarest among the candidates. Remaining ties are broken by
--                  age: each such probe aims 0.618 (the golden ratio) further along the candidates from oldest to
--                  newest, wrapping around, which spreads the probes evenly.
--
-- From the second probe on, jobs that have failed before rank below otherwise equal jobs, and jobs that have already
-- been probes rank last.
-- Returns one row: the claimed job, if any, and the position at which the scan of concurrency keys stopped, or null if
-- the scan saw all keys.
-- Locks: the caller has locked the queue's row in queue_control. If the whole queue has a limit, the statement waits
-- for the queue's advisory lock. Then it locks the job_run row and its key's advisory lock, and skips those that are
-- locked.
-- Indexes: job_run_ready_idx, job_run_turn_idx, job_run_order_idx, job_run_running_idx, job_run_holder_idx, job_run_pk,
-- queue_control_pk, start_log_pk, job_pk.
with recursive queue_state as materialized (
  select
    breaker.probes as turn, breaker.probed,
    \ir held-back.part.sql
    as held_back
  from (select probes, probed from workhorse.queue_control where queue = :queue offset 0) as breaker
  where case
    when cast(:running as integer) is null and cast(:starts as integer) is null then true
    else (workhorse.lock_queue(:queue, :running, :starts, :period_ms, '-infinity')).jobs > 0
  end
),
\ir probe-candidates.part.sql,
earlier as materialized (
  select array_agg(run.type) as types, array_agg(run.priority) as priorities, array_agg(run.concurrency_key) as keys
  from queue_state
  cross join unnest(queue_state.probed) as probe (job_id)
  cross join lateral (
    select job_run.type, job_run.priority, job_run.concurrency_key
    from workhorse.job_run
    where job_run.job_id = probe.job_id
    limit 1
  ) as run
),
ranked as materialized (
  select candidate.row_id, candidate.key
  from candidate
  cross join earlier
  cross join queue_state
  order by
    case when queue_state.turn > 0 then array_position(queue_state.probed, candidate.job_id) end desc nulls first,
    case
      when queue_state.turn = 0
      then row_number() over (order by -candidate.priority, candidate.run_at, candidate.job_id)
      when queue_state.turn % 2 = 0
      then cardinality(
        array_positions(earlier.types, candidate.type) || array_positions(earlier.priorities, candidate.priority)
          || array_positions(earlier.keys, candidate.key)
      )
    end,
    candidate.has_failed,
    case
      when queue_state.turn % 2 = 0 then count(*) over (partition by candidate.type, candidate.priority, candidate.key)
    end,
    abs(
      percent_rank() over (partition by candidate.has_failed order by candidate.run_at, candidate.job_id)
        - case when queue_state.turn % 2 = 0 then (0.5 + (queue_state.turn / 2 - 1) * 0.618) % 1 else 1 end
    ),
    candidate.job_id
),
chosen as materialized (
  select run.row_id, run.job_id, ranked.key
  from ranked
  cross join lateral (
    select job_run.ctid as row_id, job_run.job_id
    from workhorse.job_run
    where job_run.ctid = ranked.row_id
      and concat(job_run.state) = 'ready'
    for no key update skip locked
  ) as run
  where case when ranked.key is null or not :in_turns then true else (
    select capacity.jobs > 0
    from workhorse.key_capacity(
      (:queue, :types, 1, :running_per_key, :starts_per_key, :period_ms_per_key, :ordered), ranked.key,
      (select workhorse.clock())
    ) as capacity
  ) end
  limit 1
),
-- A claim that began before the pause may have used up the key's limit, so count again under the key's lock.
picked as materialized (
  select chosen.row_id, chosen.job_id, nullif(cast(:ordered as boolean), false) as ordered
  from chosen
  where case when chosen.key is null or not :in_turns then true else (
    select case when :ordered then chosen.row_id = any (turn.row_ids) else cardinality(turn.row_ids) > 0 end
    from workhorse.lock_jobs_in_turns(
      (:queue, :types, 1, :running_per_key, :starts_per_key, :period_ms_per_key, :ordered), ('', 32767, 2, ''), 0,
      array[chosen.key], (select queue_state.held_back from queue_state), null
    ) as turn
  ) end
),
\ir claim-and-count.part.sql
select stop.rank as at_rank, stop.key as at_key, claimed.*
from (select) as always
left join walk as stop on stop.step = :max_keys
left join counted on true
left join claimed on true
