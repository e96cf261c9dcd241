-- Finds the waiting jobs that have nothing left to wait for. Expects requested (job_id), the jobs to look at. Defines
-- satisfied (job_id) with those jobs, and woken (ctid) with their rows in job_run, which it locks. Skips locked ones.
-- Indexes: job_run_pk, job_wait_pk.
satisfied as materialized (
  select job_run.job_id
  from (select distinct requested.job_id from requested) as requested
  cross join lateral (
    select job_run.job_id, job_run.fence, job_run.after_id
    from workhorse.job_run
    where job_run.job_id = requested.job_id
      and job_run.state = 'waiting'
    limit 1
  ) as job_run
  where (select true from workhorse.job_run as before where before.job_id = job_run.after_id) is null
    and not workhorse.still_waits(job_run.job_id, job_run.fence)
),
woken as materialized (
  select run.ctid
  from (select satisfied.job_id from satisfied order by satisfied.job_id) as satisfied
  cross join lateral (
    select job_run.ctid
    from workhorse.job_run
    where job_run.job_id = satisfied.job_id
      and job_run.state = 'waiting'
    for no key update skip locked
  ) as run
)
