-- Notes that the handlers of attempts go on, before the same transaction ends these attempts. Answers with those that
-- it has noted. Locks their runs, and skips those that others hold. Indexes: job_run_pk, job_pk.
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
    from workhorse.job_run
    where job_run.job_id = given.job_id
      and job_run.fence = given.fence
      and job_run.worker is not null
    for update skip locked
  ) as run
)
insert into workhorse.lingering_handler
select handler.*
from held
cross join moment
cross join workhorse.as_lingering(held.job_id, held.cause, moment.at) as handler
returning job_id, fence
