-- Lists a page of the dependents of a job, in the order of their ids. Includes the dependents of earlier jobs whose
-- work this job has taken over, for example as the new job that reruns a dead letter. Results are not included;
-- find-linked-result.sql reads them.
-- Locks: none.
-- Indexes: job_link_job_idx, job_pk, job_outcome_pk, job_run_pk.
select distinct on (link.job_id)
  link.job_id as position, link.*, outcome.error, outcome.lost, outcome.has_result, null as result,
  coalesce(outcome.state, (select state from workhorse.job_run where job_run.job_id = link.job_id)) as state
from unnest(workhorse.stands_for(:id)) as linked (id)
cross join lateral (
  select job_link.waiter_id as job_id, job_link.kind, job.type
  from workhorse.job_link
  cross join lateral (select job.type from workhorse.job where job.id = job_link.waiter_id limit 1) as job
  where job_link.job_id = linked.id
    and job_link.waiter_id > cast(:after as uuid)
  order by job_link.waiter_id
  limit :max_jobs
) as link
left join lateral (
  select
    state,
    \ir linked-outcome.part.sql
  from workhorse.job_outcome
  where job_outcome.job_id = link.job_id
  limit 1
) as outcome on true
order by link.job_id
limit :max_jobs
