-- Tells how the children of a job stand that it knows by these names, in their order, and how long it has waited for
-- them. A child that is neither live nor has an outcome was purged. Leaves out long results once the earlier ones
-- fill the given bytes. Locks nothing.
-- Indexes: checkpoint_pk, job_run_pk, job_outcome_pk, job_wait_pk.
select
  checkpoint.name, checkpoint.child_id, coalesce(job_outcome.state, job_run.state, 'purged') as state,
  job_run.job_id is not null as live,
  result.bytes as result_bytes,
  case
    when result.bytes <= :short_bytes or sum(result.bytes) over (order by given.place) - result.bytes < :max_bytes
    then cast(job_outcome.result as text)
  end as result,
  job_outcome.error ->> 'type' as error_type,
  coalesce(job_outcome.error ->> 'message', job_outcome.error ->> 'reason') as error_message,
  job_wait.job_id is not null as awaited, job_wait.until,
  job_wait.ended_at is not null
    or (job_run.job_id is not null and coalesce(job_wait.until <= (select workhorse.clock()), false)) as late
from unnest(cast(:names as text[])) with ordinality as given (name, place)
join workhorse.checkpoint
  on checkpoint.job_id = :job_id
  and checkpoint.name = given.name
left join workhorse.job_run on job_run.job_id = checkpoint.child_id
left join workhorse.job_outcome on job_outcome.job_id = checkpoint.child_id
left join workhorse.job_wait
  on job_wait.job_id = checkpoint.job_id
  and job_wait.name = checkpoint.name
cross join lateral (select octet_length(cast(job_outcome.result as text)) as bytes offset 0) as result
order by given.place
