-- Says where an issue is possible at all, so that a quiet store needs no further statement. It reads one row for each.
-- Locks: none.
-- Indexes: job_outcome_pending_idx, job_run_setback_idx, job_run_ready_idx, activity_pk.
select
  -- The views over these functions take 5 ms to plan. This session's own snapshot covers prepared transactions.
  greatest(
    (select max(greatest(age(backend_xid), age(backend_xmin))) from pg_stat_get_activity(null)),
    (select max(age(slot.xmin)) from pg_get_replication_slots() as slot)
  ) >=
    \ir ../query/blocker-age.part.sql
  as old_snapshot,
  \ir signs.part.sql
