-- A query for the dependents of a job, and in turn for those of each dependent that still waits. Returns each dependent
-- (id) with the job that it depends on (awaited_id). Most jobs have none, which takes one lookup.
-- Expects a row named candidate, with the id of the job.
with recursive dependent (id, awaited_id) as (
  select link.waiter_id, candidate.id
  from workhorse.links_to(candidate.id) as link
  union
  select link.waiter_id, dependent.id
  from dependent
  cross join lateral workhorse.links_to(dependent.id) as link
  -- A retried dependent that was never released is about to be blocked.
  where (
    select job_run.after_id = job_run.job_id
      or (select not released from workhorse.job_waiter where job_id = dependent.id)
    from workhorse.job_run
    where job_run.job_id = dependent.id
  )
)
select dependent.id, dependent.awaited_id from dependent
