-- Deletes jobs that are not running from job_run and job, without storing an outcome. The including statement must
-- delete their steps and history.
-- Expects purging (id), whose job rows the statement has locked. The part waits for locks on their job_run rows, and
-- skips jobs that were claimed meanwhile.
-- Defines removed (job_id, after_id, next_id) and gone (id, key_hash, key_mode, key_expires_at).
removed as (
  delete from workhorse.job_run
  using purging
  where job_run.job_id = purging.id
    and job_run.state in ('scheduled', 'ready', 'waiting')
  returning job_run.job_id, job_run.after_id, job_run.next_id
),
gone as (
  delete from workhorse.job
  using removed
  where job.id = removed.job_id
  returning job.id, job.key_hash, job.key_mode, job.key_expires_at
)
