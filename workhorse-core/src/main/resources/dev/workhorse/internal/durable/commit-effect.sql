-- Stores the result of an effect: a step that calls another system, and whose result commits at once so that no
-- rollback repeats the call. The handler's transaction may be open in another session meanwhile. Returns whether the
-- result is stored, and whether the attempt still has its lease.
-- Locks: the job_run row, for key share; skips it if it is locked.
-- Indexes: job_run_pk, checkpoint_pk.
with
\ir lock-run.part.sql
\ir new-checkpoint.part.sql,
inserted as (
  \ir insert-checkpoint.part.sql
)
select stored, has_lease from answer
