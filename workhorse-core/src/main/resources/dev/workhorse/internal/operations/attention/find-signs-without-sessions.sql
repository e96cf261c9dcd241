-- Like find-signs.sql, for a role that may not look at other sessions.
-- Locks: none.
-- Indexes: job_outcome_pending_idx, job_run_setback_idx, job_run_ready_idx, activity_pk.
select
  false as old_snapshot,
  \ir signs.part.sql
