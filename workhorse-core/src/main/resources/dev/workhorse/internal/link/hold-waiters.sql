-- Holds jobs until their links are checked. A job waits behind itself, so no other statement releases it, and gives up
-- its concurrency key until then. A fence tells nodes of schema version 1 that a cancelled callback keeps its key.
-- Touches runs that this transaction has inserted. Indexes: job_run_pk, job_pk, job_waiter_pk.
with held as (
  update workhorse.job_run
  set state = 'waiting',
      after_id = job_run.job_id,
      concurrency_key = null,
      fence = greatest(
        job_run.fence,
        (select 1 from workhorse.job where job.id = job_run.job_id and job.options ->> 'members' is not null)
      )
  where job_run.job_id = any (cast(:ids as uuid[]))
  returning job_run.job_id
)
insert into workhorse.job_waiter (job_id, check_at)
select held.job_id, (select workhorse.clock())
from held
on conflict (job_id) do update
set watched_id = null, check_at = excluded.check_at
