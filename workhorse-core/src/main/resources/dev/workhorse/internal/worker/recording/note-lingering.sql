-- Records lingering handlers: handlers that are still running although their attempts are about to be ended, for
-- example after a timeout. Run it in the transaction that ends those attempts, before it does so. Returns the attempts
-- that were recorded.
-- Locks: the job_run rows; skips locked ones.
-- Indexes: job_run_pk, job_pk.
with moment as materialized (
  select workhorse.clock() as at
),
held as materialized (
  select given.job_id, given.cause
  from unnest(
    cast(:job_ids as uuid[]), cast(:fences as bigint[]), cast(:causes as text[])
  ) as given (job_id, fence, cause)
  cross join lateral (
    select
    \ir ../leased-run.part.sql
    for update skip locked
  ) as run
)
insert into workhorse.lingering_handler
select handler.*
from held
cross join moment
cross join workhorse.as_lingering(held.job_id, held.cause, moment.at) as handler
returning job_id, fence
