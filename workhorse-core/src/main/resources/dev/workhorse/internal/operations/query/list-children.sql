-- Counts up to :max_scanned children of a job by state, and lists the first :max_rows of each state, the failed ones
-- first.
-- Locks: none.
-- Indexes: job_child_uq, job_run_pk, job_outcome_pk.
with child as materialized (
  select
    job.id, job.child_name,
    coalesce(
      (select replace(state, 'superseded', 'failed') from workhorse.job_outcome where job_id = job.id),
      (select cast(state as text) from workhorse.job_run where job_id = job.id)
    ) as state,
    (
      select
        \ir awaits-retry.part.sql
      from workhorse.job_run
      where job_id = job.id
    ) as retrying
  from workhorse.job
  where job.parent_id = :id
  order by job.child_name
  limit :max_scanned
)
select
  counted.state, counted.jobs, counted.retrying, listed.id, listed.child_name, failure.error_type,
  failure.error ->> 'message' as error_message
from (select state, count(*) as jobs, count(*) filter (where retrying) as retrying from child group by state) as counted
cross join lateral (
  select id, child_name from child where child.state = counted.state order by id limit :max_rows
) as listed
left join lateral (
  select error_type, error from workhorse.job_outcome where job_id = listed.id and counted.state = 'failed' limit 1
) as failure on true
order by
  array_position(array['failed', 'running', 'scheduled', 'waiting', 'ready', 'cancelled'], counted.state), listed.id
