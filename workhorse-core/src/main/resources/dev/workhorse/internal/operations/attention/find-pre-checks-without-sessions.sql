-- Checks cheaply which kinds of issue for operators are possible at all, like find-pre-checks.sql. This variant is for
-- a database role that may not look at other sessions, so it never reports a snapshot that holds vacuum back.
-- Locks: none.
-- Indexes: job_outcome_pending_idx, job_run_setback_idx, job_run_ready_idx, job_run_scheduled_idx, job_run_running_idx,
-- event_pending_idx, follow_up_noted_idx, link_notice_noted_idx, job_waiter_check_idx, job_outcome_finished_idx,
-- job_outcome_open_idx, job_pk, job_run_pk, job_event_held_idx.
select
  false as old_snapshot,
  \ir pre-checks.part.sql
