-- Lists the limits that keep a ready job from starting. It counts as a claim does. A limit that is null does not apply.
-- Locks: none.
-- Indexes: job_run_pk, job_run_running_idx, job_run_order_idx, start_log_pk.
with run as materialized (
  select job_id, queue, concurrency_key, workhorse.clock() as at
  from workhorse.job_run
  where job_id = :id and concat(state) = 'ready'
),
active as materialized (
  select job_id, concurrency_key from workhorse.job_run where state = 'running' and queue = (select queue from run)
  union all
  select job_id, concurrency_key from workhorse.live_lingering_handler where queue = (select queue from run)
),
of_key as (
  select active.job_id from active join run using (concurrency_key)
),
usage (kind, max, used, concurrency_key, job_id, until) as (
  select
    'total-concurrency', cast(:total as integer), (select count(*) from active), cast(null as text),
    cast(null as uuid), cast(null as timestamptz)
  from run
  union all
  select
    'concurrency-per-key', cast(:per_key as integer), (select count(*) from of_key), concurrency_key,
    (select job_id from of_key limit 1), null
  from run
  where not :ordered
  union all
  select 'ordered', 1, 1, run.concurrency_key, ahead.job_id, null
  from run
  cross join lateral (
    select coalesce((select job_id from of_key limit 1), (
      select job_id
      from workhorse.job_run
      where ctid = (select row_id from workhorse.first_in_order(run.queue, run.concurrency_key))
    )) as job_id
  ) as ahead
  where :ordered and ahead.job_id <> run.job_id
  union all
  select 'rate-limit', cast(:starts as integer), recent.count, null, null, recent.fewer_at
  from run
  cross join workhorse.recent_starts(run.queue, '', cast(:period_ms as bigint), run.at) as recent
  union all
  select 'rate-limit-per-key', cast(:key_starts as integer), recent.count, run.concurrency_key, null, recent.fewer_at
  from run
  cross join workhorse.recent_starts(run.queue, run.concurrency_key, cast(:key_period_ms as bigint), run.at) as recent
  union all
  select 'concurrency', cast(:concurrency * nodes.count as integer), (select count(*) from active), null, null, null
  from run
  cross join lateral (
    select count(*) from workhorse.worker where run.queue = any (queues) and alive_until > run.at
  ) as nodes
  where nodes.count > 0
)
select kind, max, concurrency_key, job_id, until, cast(null as text) as name, cast(null as text) as filter
from usage
where used >= max
