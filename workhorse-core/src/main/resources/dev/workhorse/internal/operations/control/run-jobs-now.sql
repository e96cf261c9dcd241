-- Makes the jobs of a bulk action due now.
-- Locks: each job, then its job_run row; skips locked ones.
-- Indexes: job_pk, job_run_pk.
with given as not materialized (
  select id from unnest(cast(:ids as uuid[])) as listed (id)
),
\ir run-now.part.sql
