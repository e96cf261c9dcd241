-- Finds the jobs that must wait for their prerequisites after a recovery: those that were never released, and those
-- with a prerequisite that is live again. It looks at the recovered jobs, and at their waiters that have not begun.
-- Locks: these jobs, then their runs. It skips locked ones, which are being claimed or cancelled.
-- Indexes: job_waiter_pk, job_link_job_idx, job_link_unsuccessful_idx, job_pk, job_run_pk, job_outcome_pk.
with candidate as materialized (
  select given.id from unnest(cast(:ids as uuid[])) as given (id)
  union
  select link.waiter_id
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral workhorse.links_to(given.id) as link
  where link.kind <> 'after'
),
waiter as materialized (
  select candidate.id
  from candidate
  where (
    select not job_waiter.released or (
      select true
      from workhorse.job_link
      cross join lateral workhorse.link_target(job_link.job_id) as target
      where job_link.waiter_id = job_waiter.job_id
        and job_link.ended is not null
        and target.state in ('scheduled', 'ready', 'running', 'waiting')
      limit 1
    )
    from workhorse.job_waiter
    where job_waiter.job_id = candidate.id
      and (select concat(state) in ('scheduled', 'ready') from workhorse.job_run where job_id = candidate.id)
  )
)
select run.job_id
from waiter
cross join lateral (select job.id from workhorse.job where job.id = waiter.id for no key update skip locked) as job
cross join lateral (
  select job_run.job_id
  from workhorse.job_run
  where job_run.job_id = job.id
    and concat(job_run.state) in ('scheduled', 'ready')
    and job_run.attempt = 0
    and (select true from workhorse.postponement(job_run.job_id)) is null
    and not job_run.suspended
    and not job_run.holds_key
  for no key update skip locked
) as run
