-- Says where an issue is possible at all, so that a quiet store needs no further statement. It reads one row for each.
-- Locks: none.
-- Indexes: job_outcome_open_idx, job_run_retrying_idx, job_run_ready_idx, activity_pk.
select
  workhorse.clock() as at,
  (
    select finished_at
    from workhorse.job_outcome
    where state = 'failed' and not dismissed
    order by finished_at desc
    limit 1
  ) as last_failed_at,
  (
    select true
    from workhorse.job_run
    where attempt > case when state = 'running' then 1 else 0 end and not suspended
    order by run_at desc
    limit 1
  ) as retrying,
  (select true from workhorse.job_run where state = 'ready' order by queue limit 1) as ready,
  (select true from workhorse.queue_control limit 1) as pauses,
  (select true from workhorse.lingering_handler limit 1) as lingering,
  (select true from workhorse.recurring_job limit 1) as recurring,
  -- The views over these functions take 5 ms to plan. This session's own snapshot covers prepared transactions.
  greatest(
    (select max(greatest(age(backend_xid), age(backend_xmin))) from pg_stat_get_activity(null)),
    (select max(age(slot.xmin)) from pg_get_replication_slots() as slot)
  ) >=
    \ir ../query/blocker-age.part.sql
  as old_snapshot,
  -- Each child has a checkpoint.
  coalesce(
    (select true from workhorse.job_waiter limit 1), (select true from workhorse.checkpoint limit 1)
  ) as workflows
