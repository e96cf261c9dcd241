-- Finds the ready jobs of paused keys by their key, which spares a scan of the backlog. Expects the active pauses in
-- pause. Defines the CTEs paused_queue (queue, ready_jobs, needs_scan), which counts up to :max_rows + 1 jobs, and
-- found_by_key (queue, type, concurrency_key, run_at, job_id), for the queues that need no scan. A queue needs one:
-- - if a whole type is paused, because no index has the type;
-- - if the paused keys have so many jobs that a scan is cheaper;
-- - if it has over :max_rows ready jobs, and some have a paused key, because only those within the scan count.
-- Indexes: job_run_order_idx, job_run_ready_idx.
of_key as materialized (
  select paused.queue, run.type, paused.concurrency_key, run.run_at, run.state, run.job_id
  from (select distinct queue, concurrency_key from pause where concurrency_key <> '') as paused
  cross join lateral (
    select type, run_at, state, job_id
    from workhorse.job_run
    where job_run.queue = paused.queue and job_run.concurrency_key = paused.concurrency_key
      and octet_length(job_run.concurrency_key) > 0 and job_run.state <> 'running'
    offset 0
  ) as run
  limit :max_rows / 10
),
paused_queue as materialized (
  select
    queue, ready_jobs,
    has_paused_type or (select count(*) from of_key) = :max_rows / 10
      or (ready_jobs > :max_rows and queue in (select queue from of_key where state = 'ready')) as needs_scan
  from (select queue, bool_or(concurrency_key = '') as has_paused_type from pause group by queue) as paused
  cross join lateral (
    select count(*) as ready_jobs
    from (select from workhorse.job_run where queue = paused.queue and state = 'ready' limit :max_rows + 1) as ready
  ) as counted
),
found_by_key as (
  select queue, type, concurrency_key, run_at, job_id
  from of_key
  where state = 'ready' and queue not in (select queue from paused_queue where needs_scan)
)
