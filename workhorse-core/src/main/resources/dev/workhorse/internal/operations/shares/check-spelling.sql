-- Finds out whether an unfinished job of any queue has a concurrency key, and whether a live node handles a type.
-- Locks: none.
-- Indexes: job_run_order_idx, job_run_holder_idx; it scans worker, which is small.
with recursive keyed (queue, row_no) as (
  \ir keyed-queues.part.sql
)
select
  (
    select true
    from (select queue from keyed union select unnest(queues) from workhorse.worker) as known
    cross join lateral (
      (
        select
        from workhorse.job_run
        where queue = known.queue and concurrency_key = :key and octet_length(concurrency_key) > 0
          and state <> 'running'
        order by not holds_key, greatest(run_at, placed_at)
        limit 1
      )
      union all
      (select from workhorse.job_run where queue = known.queue and concurrency_key = :key and state = 'running' limit 1)
    ) as job
    limit 1
  ) as key_has_jobs,
  (
    select true
    from workhorse.worker
    where alive_until > (select workhorse.clock()) and :type = any (types)
    limit 1
  ) as handled
