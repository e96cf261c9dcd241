-- Stores the value of a checkpoint if the attempt still has its lease. Returns 1 if the lease is valid, even if the
-- checkpoint already existed, and 0 if the lease is lost.
-- Locks: the job_run row, as may_write_step does.
-- Indexes: job_run_pk, checkpoint_pk.
with held as materialized (
  select cast(:job_id as uuid) as job_id
  where workhorse.may_write_step(:job_id, :fence)
),
\ir new-checkpoint.part.sql,
stored as (
  \ir insert-checkpoint.part.sql
)
select count(*) from held
