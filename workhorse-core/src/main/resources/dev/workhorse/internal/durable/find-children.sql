-- Reads the state and the result or error of a job's children, in the order of the given names, and whether the wait
-- for each has timed out (late). A child with a row in neither job_run nor job_outcome was purged. Once the results
-- reach :max_bytes in total, further results are omitted if they are longer than :short_bytes.
-- Locks: none.
-- Indexes: checkpoint_pk, job_run_pk, job_outcome_pk, job_wait_pk.
select
  checkpoint.name, checkpoint.child_id,
  case
    when job_outcome.state = 'succeeded' and job_outcome.error_type = 'erased' then 'erased'
    else coalesce(job_outcome.state, job_run.state, 'purged')
  end as state,
  job_run.job_id is not null as live, job_run.concurrency_key is not null as has_key,
  result.bytes as result_bytes,
  case
    when result.bytes <= :short_bytes or sum(result.bytes) over (order by given.ord) - result.bytes < :max_bytes
    then cast(job_outcome.result as text)
  end as result,
  job_outcome.error ->> 'lost' as lost,
  job_outcome.error ->> 'type' as error_type,
  coalesce(job_outcome.error ->> 'message', job_outcome.error ->> 'reason') as error_message,
  job_wait.job_id is not null as awaited, job_wait.until,
  job_wait.ended_at is not null
    or (job_run.job_id is not null and job_wait.until <= (select workhorse.clock())) is true
    or (job_wait.strict and job_outcome.finished_at > job_wait.until) is true as late
from unnest(cast(:names as text[])) with ordinality as given (name, ord)
join workhorse.checkpoint
  on checkpoint.job_id = :job_id
  and checkpoint.name = given.name
left join workhorse.job_run on job_run.job_id = checkpoint.child_id
left join workhorse.job_outcome on job_outcome.job_id = checkpoint.child_id
left join workhorse.job_wait
  on job_wait.job_id = checkpoint.job_id
  and job_wait.name = checkpoint.name
cross join lateral (select octet_length(cast(job_outcome.result as text)) as bytes offset 0) as result
order by given.ord
