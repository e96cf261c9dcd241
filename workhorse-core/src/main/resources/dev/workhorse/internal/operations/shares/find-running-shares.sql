-- Finds who has the most of the given running jobs.
-- Locks: none.
-- Indexes: job_run_pk, worker_pk.
with sample as (
  select
    cast('' as text) as subject, run.job_id, run.queue, run.type, run.concurrency_key,
    (select name from workhorse.worker where worker.id = run.worker) as node, false as capped
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (select * from workhorse.job_run where job_id = given.id and worker is not null limit 1) as run
)
\ir largest-shares.part.sql
