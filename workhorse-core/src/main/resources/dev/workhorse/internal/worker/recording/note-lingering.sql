-- Records that the handlers of some attempts still run, before the same transaction ends these attempts. Returns the
-- attempts that it recorded.
-- Locks: the runs; skips locked ones.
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
