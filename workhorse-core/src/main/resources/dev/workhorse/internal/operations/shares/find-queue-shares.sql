-- Finds who has the most ready jobs, and who the most running ones, in each given queue. Of a long backlog, it samples
-- the :max_first jobs that have waited longest, and the :max_last newest ones, which show who waits behind them. It
-- leaves out ready jobs that are paused, or have one of the ignored pairs of queue and type.
-- Locks: none.
-- Indexes: job_run_ready_idx, job_run_running_idx, part_pause_end_idx, worker_pk.
with sample as (
  select
    'ready ' || given.queue as subject, run.job_id, given.queue, run.type, run.concurrency_key,
    cast(null as text) as node, run.capped
  from unnest(cast(:queues as text[])) as given (queue)
  cross join lateral (
    select given.queue, ends.*, count(*) over () >= cast(:max_first as integer) + :max_last as capped
    from (
      (select * from workhorse.unparked_jobs(given.queue, :max_first) order by run_at, job_id limit :max_first)
      union
      (
        select last.*
        from (values (false), (true)) as kind (keyless)
        cross join lateral (
          select job_id, type, concurrency_key, run_at
          from workhorse.job_run
          where queue = given.queue and state = 'ready' and (concurrency_key is null) = kind.keyless
            and -priority <= workhorse.last_claimed_rank()
          order by -priority desc, run_at desc, job_id desc
          limit :max_last
        ) as last
        order by run_at desc, job_id desc
        limit :max_last
      )
    ) as ends
  ) as run
  where (run.queue, run.type) not in (
    select * from unnest(cast(:ignored_queues as text[]), cast(:ignored_types as text[]))
  ) and not
    \ir ../../worker/pause/job-is-paused.part.sql
  union all
  select 'running ' || given.queue, run.*
  from unnest(cast(:queues as text[])) as given (queue)
  cross join lateral (
    select
      job_id, queue, type, concurrency_key, (select name from workhorse.worker where worker.id = oldest.worker),
      count(*) over () >= :max_first
    from (
      select *
      from workhorse.job_run
      where queue = given.queue and state = 'running'
      order by started_at
      limit :max_first
    ) as oldest
  ) as run
)
\ir largest-shares.part.sql
