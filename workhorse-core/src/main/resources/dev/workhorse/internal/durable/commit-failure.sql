-- Stores the exception of a step's work, which the handler has caught and moves past. It commits at once, as in
-- commit-effect.sql, and has the same result.
-- Locks: the job_run row, for key share; skips it if it is locked.
-- Indexes: job_run_pk, checkpoint_pk.
with
\ir lock-run.part.sql
inserted as (
  insert into workhorse.checkpoint (job_id, name, seq, value, fence, failure_of, stored_at)
  select held.job_id, :name, :seq, cast(:value as jsonb), :fence, :failure_of, workhorse.clock()
  from held
  on conflict (job_id, name) do nothing
)
select stored, has_lease from answer
