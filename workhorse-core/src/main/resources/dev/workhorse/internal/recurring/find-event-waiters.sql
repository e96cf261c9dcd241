-- For each given job, finds one job that has awaited an event for over an hour without a timeout: the job itself, or a
-- descendant that it waits for in the same way. A job without one gets no row. The search follows up to 100 waits
-- for each given job, and up to 10 children of one parent.
-- It also finds a job that has waited as long for a paused child, unless that child has the concurrency key of the
-- given job: a paused customer's own schedule waits as it was told to.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_wait_pk; it scans part_pause.
select given.id, found.job_id as waiter_id
from unnest(cast(:ids as uuid[])) as given (id)
cross join (select workhorse.clock() as at offset 0) as moment
cross join lateral (
  with recursive wait (job_id, kind, child_id) as (
    select cast(null as uuid), cast('child' as text), given.id
    union all
    select below.*
    from wait
    cross join lateral (select * from workhorse.job_run where job_id = wait.child_id limit 1) as run
    cross join lateral (
      select job_wait.job_id, job_wait.kind, job_wait.child_id
      from workhorse.job_wait
      where job_wait.job_id = run.job_id and job_wait.fence = run.fence
        -- The children before check_from have ended.
        and job_wait.name >= (
          select coalesce(check_from, name) from workhorse.job_wait where job_id = run.job_id order by name limit 1
        )
        and
          \ir endless-wait.part.sql
      order by job_wait.name
      limit 10
    ) as below
    where run.state = 'waiting'
  )
  select job_id
  from (select * from wait limit 100) as followed
  where kind = 'event' or (
    select true
    from workhorse.job_run as run
    where run.job_id = followed.child_id and run.state = 'ready'
      and run.concurrency_key is distinct from (select concurrency_key from workhorse.job where id = given.id)
      and
        \ir ../worker/pause/job-is-paused.part.sql
  )
  limit 1
) as found
