-- Stores the value of a checkpoint outside a transaction: the fast form of store-checkpoint.sql. It commits by itself,
-- so it needs no mark by which other nodes could end it. Changes no row if the lease is lost or the checkpoint exists.
-- Locks: the run, for key share.
-- Indexes: job_run_pk, checkpoint_pk.
with held as (
  select job_run.job_id
  from workhorse.job_run
  where job_run.job_id = :job_id
    and job_run.fence = :fence
    and job_run.worker is not null
  for key share
)
\ir insert-checkpoint.part.sql
