-- Takes a key from the job that holds it, found by its id or by the key, and notes who did so and why. A job that has
-- failed, or still may, keeps the expired hash of a dedupe or debounce key, so that the next request is known to be
-- newer. A live job also gets a mode that no request has, so that none replaces, follows or supersedes it; a retry or
-- a redrive restores the mode. Locks the job's row. Indexes: job_pk, job_key_hash_uq, job_outcome_pk, job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
released as (
  update workhorse.job
  set (key_hash, key_mode) = (
        select
          case when holder.passes_on and coalesce(holder.outcome, 'failed') = 'failed' then job.key_hash end,
          case when holder.passes_on and holder.outcome is null then 'released-' || job.key_mode else job.key_mode end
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
    -- "is not null" would allow a scan of all keys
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
