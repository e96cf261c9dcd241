-- Finds those of the given jobs that are not live. A job without a state does not exist. Leaves out the remaining jobs
-- once results fill the given bytes. Locks nothing. Indexes: job_run_pk, job_outcome_pk, job_pk.
select job_id, state, newer_id, result, error_type, error_message
from (
  select
    given.job_id, outcome.*,
    coalesce(sum(outcome.bytes) over (rows between unbounded preceding and 1 preceding), 0) as bytes_before
  from unnest(cast(:job_ids as uuid[])) as given (job_id)
  left join lateral (
    select
      case when state = 'superseded' then 'cancelled' else state end as state,
      case when state = 'superseded' then (select newer_id from workhorse.job where id = given.job_id) end as newer_id,
      result, error_type, coalesce(error ->> 'message', error ->> 'reason') as error_message,
      octet_length(cast(result as text)) as bytes
    from workhorse.job_outcome
    where job_id = given.job_id
    offset 0
  ) as outcome on true
  where (select true from workhorse.job_run where job_id = given.job_id) is null
) as ended
where bytes_before < :max_bytes
