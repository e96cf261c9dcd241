-- Stores the value of a checkpoint when the handler has no open transaction. This is the fast path of
-- store-checkpoint.sql. The statement commits at once, so it skips the advisory lock by which other nodes find and
-- terminate an attempt's open transactions. Changes no row if the attempt has lost its lease or the checkpoint exists.
-- Locks: the job_run row, for key share.
-- Indexes: job_run_pk, checkpoint_pk.
with held as (
  select job_run.job_id
  from workhorse.job_run
  where job_run.job_id = :job_id
    and job_run.fence = :fence
    and job_run.worker is not null
  for key share
),
\ir new-checkpoint.part.sql
\ir insert-checkpoint.part.sql
