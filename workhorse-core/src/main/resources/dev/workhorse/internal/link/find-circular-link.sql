-- Finds a prerequisite of the given new dependent jobs that would make a job wait for itself. A dependency follows a
-- dead letter to the job that has taken its key (see stand_in). So that job must wait neither for the dead letter, nor
-- for a job that still waits for the dead letter, directly or through others.
-- Locks: none.
-- Indexes: job_link_pk, job_run_pk, job_waiter_pk, and those of links_to and stand_in.
select link.waiter_id, link.place, link.job_id, link.kind, circle.awaited_id <> candidate.id as has_job_between
from unnest((select cast(:ids as uuid[]))) as candidate (id)
cross join lateral (
  \ir all-dependents.part.sql
  where dependent.id = candidate.id
  limit 1
) as circle
cross join lateral (
  select *
  from workhorse.job_link
  where job_link.waiter_id = candidate.id
    and workhorse.stand_in(job_link.job_id) = circle.awaited_id
  offset 0
) as link
limit 1
