-- Makes a scheduled or suspended job ready, which ends its sleep. A job behind a started one becomes due but still
-- waits for it. A debounced job ends its window and keeps the expired key, so that the next request follows it or is
-- known to be newer. Locks the job, then its run. Indexes: job_pk, job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
locked as materialized (
  select job.id, job.key_mode
  from workhorse.job
  where job.id = :id
  for no key update
),
run as materialized (
  select job_run.job_id, job_run.state, locked.key_mode
  from locked
  join workhorse.job_run on job_run.job_id = locked.id
  for no key update of job_run
),
moved as (
  update workhorse.job_run
  set state = case when job_run.after_id is null then 'ready' else 'waiting' end,
      run_at = least(job_run.run_at, moment.at),
      -- With a fence it no longer counts as pending, so a debounced request without follow-up gets a job of its own.
      fence = greatest(job_run.fence, case when run.key_mode = 'debounce' and job_run.after_id is null then 1 end),
      worker = null,
      started_at = null,
      lease_until = null
  from run
  cross join moment
  where job_run.job_id = run.job_id
    and run.state in ('scheduled', 'waiting')
  returning job_run.job_id, job_run.queue
),
due as (
  update workhorse.job
  set due_at = least(workhorse.first_due_at(job), moment.at),
      key_expires_at = case
        when job.key_mode in ('debounce', 'debounce-slot') then least(job.key_expires_at, moment.at)
        else job.key_expires_at
      end
  from moved
  cross join moment
  where job.id = moved.job_id
),
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select moved.job_id, moment.at, 'run-now', cast(:details as jsonb)
  from moved
  cross join moment
)
select queue from moved
