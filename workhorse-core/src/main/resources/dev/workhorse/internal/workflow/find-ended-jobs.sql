-- Returns the outcome of each given job that has ended, for callers that await their results. The state is null for a
-- job that does not exist. Once the results add up to :max_bytes, the remaining jobs are left out and their results are
-- not read.
-- Locks: none.
-- Indexes: job_run_pk, job_outcome_pk, job_pk.
with recursive ended as materialized (
  select array_agg(given.job_id) as ids
  from unnest(cast(:job_ids as uuid[])) as given (job_id)
  where (select true from workhorse.job_run where job_id = given.job_id) is null
), taken (jobs, job_id, bytes) as (
  select 0, cast(null as uuid), cast(0 as bigint)
  union all
  select
    jobs + 1, next.job_id,
    bytes + coalesce(
      (select octet_length(cast(result as text)) from workhorse.job_outcome where job_id = next.job_id), 0
    )
  from taken, lateral (select (select ids from ended)[jobs + 1] as job_id offset 0) as next
  where next.job_id is not null and bytes < :max_bytes
)
select taken.job_id, outcome.*
from taken
left join lateral (
  select
    case when state = 'superseded' then 'cancelled' else state end as state,
    case when state in ('failed', 'superseded') then (
      -- If the job that took over from a dead letter was removed, report the dead letter's own outcome.
      select target.id
      from (select workhorse.stand_in(taken.job_id) as id offset 0) as target
      where target.id <> taken.job_id
        and (state = 'superseded' or (select true from workhorse.job where job.id = target.id))
    ) end as newer_id,
    result, error ->> 'lost' as lost, error_type, coalesce(error ->> 'message', error ->> 'reason') as error_message
  from workhorse.job_outcome
  where job_id = taken.job_id
  offset 0
) as outcome on true
where taken.jobs > 0
