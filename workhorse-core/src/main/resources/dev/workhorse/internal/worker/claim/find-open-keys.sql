-- Finds concurrency keys that have a ready job and whose rate allows a start. Checks the given keys, those whose starts
-- expired or whose jobs became due since a given time, and one slice of all keys. Also returns where the slice ended
-- and when the next start expires.
-- Locks: none.
-- Indexes: job_run_turn_idx, job_run_ready_idx, start_log_pk, start_log_kept_idx.
with recursive moment as materialized (
  select workhorse.clock() as at
),
level (rank) as (
  select first.rank from workhorse.next_rank(:queue, -32768) as first
  union all
  select next.rank from level cross join workhorse.next_rank(:queue, level.rank) as next
),
slice (step, key) as (
  select 0, cast(:after_key as text)
  union all
  select slice.step + 1, (
    select min(next.key)
    from level
    cross join lateral (
      select ready.key
      from workhorse.ready_by_key as ready
      where ready.queue = :queue and ready.rank = level.rank and ready.key > slice.key
      order by ready.key
      limit 1
    ) as next
  )
  from slice
  where slice.key is not null
    and slice.step < :slice
),
expired as materialized (
  select start_log.queue, start_log.concurrency_key as key
  from workhorse.start_log
  where start_log.keep_until > cast(:since as timestamptz)
    and start_log.keep_until <= (select moment.at from moment)
),
candidate (key) as (
  select unnest(cast(:keys as text[]))
  union
  select slice.key from slice where slice.step > 0
  union
  select expired.key from expired where expired.queue = :queue
  union
  select newest.concurrency_key
  from level
  cross join lateral (
    select job_run.concurrency_key
    from workhorse.job_run
    where job_run.queue = :queue
      and job_run.state = 'ready'
      and (job_run.concurrency_key is null) is false
      and -job_run.priority = level.rank
      -- A job is committed or promoted some time after it became due.
      and job_run.run_at >= cast(:since as timestamptz) - interval '10 seconds'
    order by job_run.run_at desc
    limit 100
  ) as newest
),
open as (
  select candidate.key
  from candidate
  cross join moment
  left join lateral workhorse.recent_starts(:queue, candidate.key, :span_ms, moment.at) as recent on true
  where case when coalesce(recent.count, 0) < :starts then (
    select true
    from level
    cross join lateral (
      select
      from workhorse.ready_by_key as ready
      where ready.queue = :queue and ready.rank = level.rank and ready.key = candidate.key
      limit 1
    ) as job
    limit 1
  ) end
  limit :max_keys
),
expiring as (
  select start_log.queue, start_log.keep_until as at
  from workhorse.start_log
  where start_log.keep_until > (select moment.at from moment)
  order by start_log.keep_until
  limit 100
)
select
  array(select open.key from open) as keys, last.key as last_key, last.step as visited, moment.at,
  (select coalesce(min(at) filter (where queue = :queue), max(at)) from expiring) as next_expiry
from moment
cross join (select * from slice order by slice.step desc limit 1) as last
