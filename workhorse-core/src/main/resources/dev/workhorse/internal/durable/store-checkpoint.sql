-- Stores the value of a checkpoint if the attempt still has its live fence. Writes nothing for a stale attempt.
-- Indexes: job_run_pk, checkpoint_pk.
with held as materialized (
  select cast(:job_id as uuid) as job_id
  where workhorse.may_write_step(:job_id, :fence)
),
stored as (
  insert into workhorse.checkpoint (job_id, name, seq, value, value_text, stored_at)
  select held.job_id, :name, :seq, cast(:value as jsonb), cast(:value_text as text), workhorse.clock()
  from held
  on conflict (job_id, name) do nothing
)
select count(*) from held
