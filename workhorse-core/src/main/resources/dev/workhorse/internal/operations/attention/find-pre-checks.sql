-- Checks cheaply which kinds of issue for operators, such as dead letters or late queues, are possible at all. If none
-- is, no further statement is needed. It reads one row for most kinds. It scans the running jobs and the schedules, and
-- a bounded number of retrying jobs and dead letters.
-- Locks: none.
-- Indexes: job_outcome_pending_idx, job_run_setback_idx, job_run_ready_idx, job_run_scheduled_idx, job_run_running_idx,
-- event_pending_idx, follow_up_noted_idx, link_notice_noted_idx, job_waiter_check_idx, job_outcome_finished_idx,
-- job_outcome_open_idx, job_pk, job_run_pk, job_event_held_idx.
select
  -- Call the functions directly, because PostgreSQL's views over them take 5 ms to plan. Prepared transactions need no
  -- check of their own, because they also hold back this session's backend_xmin.
  greatest(
    (select max(greatest(age(backend_xid), age(backend_xmin))) from pg_stat_get_activity(null)),
    (select max(age(slot.xmin)) from pg_get_replication_slots() as slot)
  ) >=
    \ir ../query/blocker-age.part.sql
  as old_snapshot,
  \ir pre-checks.part.sql
