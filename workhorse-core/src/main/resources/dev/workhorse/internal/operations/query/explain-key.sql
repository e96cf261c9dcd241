-- Reads the job that owns an enqueue key, such as an idempotency key, to explain what the next request with that key
-- would do.
-- The column live says whether the key has yet to expire. A key that is held only while its job is unfinished (the mode
-- while-unfinished) expires when the job ends; until then, its expiry is given as the end of the year 9999.
-- The column unstarted says whether a debounced request, with the same options as the last one, would treat the job as
-- not yet started. That includes a job that waits for an earlier job with the same key to end.
-- Locks: none.
-- Indexes: job_key_hash_uq, job_run_pk, job_outcome_pk, checkpoint_pk, job_event_pk.
select
  job.id, job.key_mode, job.created_at, expiry.at as key_expires_at,
  expiry.at > (select workhorse.clock()) as live, job.options -> 'erased' is not null as erased,
  coalesce(job_run.state, job_outcome.state) as state, job.key_exclusive is true as follow_up,
  job_run.job_id is not null
    and (
      job.key_exclusive is true or
      \ir ../../state/never-begun.part.sql
    )
    and
    \ir ../../accept/decide-held/stage.part.sql
    in ('new', 'behind') as unstarted
from workhorse.job
cross join lateral (select job.retry_fence, false as forced) as replaceable
left join workhorse.job_run on job_run.job_id = job.id
left join workhorse.job_outcome on job_outcome.job_id = job.id
cross join lateral (
  select case
    when job.key_mode <> 'while-unfinished' then job.key_expires_at
    else coalesce(job_outcome.finished_at, timestamptz '9999-12-31T23:59:59.999999Z')
  end as at
) as expiry
where job.key_hash = :key_hash
  and job.key_mode not like 'released-%'
