-- Releases the key of a job on behalf of an operator, so that the next request with that key is accepted as a new job.
-- Finds the job by :id or by :key_hash, and records the actor and the reason. Returns no row if the job owns no key.
-- A live or failed job keeps the key's hash, and its key expires now. The next request with the key then still finds
-- this job, and records its own new job as the replacement (newer_id). Any other job loses the hash.
-- The key_mode of a live or failed job also gets the prefix "released-", so that the next request does not change the
-- job, end it, or wait for it. A failed job with a dedupe or debounce key gets no prefix, because requests already do
-- none of that once its key has expired.
-- Locks: the job.
-- Indexes: job_pk, job_key_hash_uq, job_outcome_pk, job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
released as (
  update workhorse.job
  set (key_hash, key_mode) = (
        select
          case when coalesce(holder.outcome, 'failed') = 'failed' then job.key_hash end,
          case
            when holder.outcome is null or (holder.outcome = 'failed' and not holder.passes_on)
            then 'released-' || job.key_mode
            else job.key_mode
          end
        from (
          select
            job.key_mode in ('dedupe', 'debounce', 'debounce-slot') as passes_on,
            (select job_outcome.state from workhorse.job_outcome where job_outcome.job_id = job.id) as outcome
        ) as holder
      ),
      due_at = workhorse.first_due_at(job),
      key_expires_at = least(job.key_expires_at, moment.at)
  from moment
  where job.id = coalesce(
      cast(:id as uuid), (select holder.id from workhorse.job as holder where holder.key_hash = :key_hash)
    )
    -- num_nulls means "is not null", but keeps the planner from scanning the whole index of keys.
    and num_nulls(job.key_hash) = 0
    and job.key_mode not like 'released-%'
    and (
      job.key_expires_at is null
      or job.key_expires_at > moment.at
      or (select true from workhorse.job_run where job_run.job_id = job.id) is not null
    )
  returning job.id
),
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select released.id, moment.at, 'key-released', cast(:details as jsonb)
  from released
  cross join moment
)
select id from released
