-- Returns how many jobs have joined and left the backlog of each given queue in each of the last :minutes minutes,
-- latest first. Nodes store their counts just after a minute ends, so it skips one that has only just ended.
-- Events, retries and delayed jobs become due without a request. So it also counts up to :max_scanned ready jobs of the
-- lowest priority, where a backlog piles up, by their due time.
-- Locks: none.
-- Indexes: activity_pk, job_run_ready_idx.
with period as materialized (
  select date_trunc('minute', workhorse.clock() - interval '5 seconds', 'UTC') as ends_at
)
select given.queue, pace.*
from unnest(cast(:queues as text[])) as given (queue)
cross join period
cross join lateral (
  select past.minute, greatest(counted.accepted, due.jobs, 0) as joined, counted.left_backlog, counted.longest_wait_ms
  from (
    select period.ends_at - ago * interval '1 minute' as minute from generate_series(1, :minutes) as ago
  ) as past
  cross join lateral (
    select
      sum(count) filter (where kind ~ '^request\..*\.(accepted|created)$') as accepted,
      sum(count) filter (where kind like 'waited.%') as left_backlog,
      max(count) filter (where kind = 'attempt.longest-wait') as longest_wait_ms
    from workhorse.activity
    where activity.minute = past.minute and activity.queue = given.queue
  ) as counted
  -- PostgreSQL never runs a full join as a nested loop, which would count the jobs again for each minute.
  full join (
    select date_trunc('minute', ready.run_at, 'UTC') as minute, count(*) as jobs
    from (values (false), (true)) as kind (keyless)
    cross join lateral (
      select run_at
      from workhorse.job_run
      where queue = given.queue and state = 'ready' and (concurrency_key is null) = kind.keyless
        and run_at < period.ends_at and run_at >= period.ends_at - :minutes * interval '1 minute'
        and -priority = (
          select -priority
          from workhorse.job_run
          where queue = given.queue and state = 'ready' and (concurrency_key is null) = kind.keyless
            and -priority <= workhorse.last_claimed_rank()
          order by -priority desc
          limit 1
        )
      order by run_at desc
      limit :max_scanned
    ) as ready
    group by 1
  ) as due using (minute)
  offset 0
) as pace
order by given.queue, pace.minute desc
