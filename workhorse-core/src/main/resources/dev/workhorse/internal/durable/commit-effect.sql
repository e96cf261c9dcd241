-- Stores the value of an effect, perhaps while its handler's transaction is open in another session. Returns whether
-- the value is stored, and whether the attempt still has its lease.
-- Locks: the run, for key share; skips it if it is locked.
-- Indexes: job_run_pk, checkpoint_pk.
with
\ir lock-run.part.sql
inserted as (
  \ir insert-checkpoint.part.sql
)
select stored, has_lease from answer
