-- A subquery for the id of the job_event row with a job's last failure or postponement, and for whether the job is a
-- dead letter. Expects candidate (job_id).
-- Returns no row unless the job is still retrying, or is a dead letter that was not dismissed and whose data was not
-- erased.
-- Indexes: job_event_pk, job_outcome_pk, job_run_pk.
select last.id as event_id, outcome.open is not null as dead_letter
from (
  select job_event.id, job_event.kind
  from workhorse.job_event
  where job_event.job_id = candidate.job_id and job_event.kind in ('attempt-failed', 'postponed', 'retried')
  order by job_event.id desc
  limit 1
) as last
cross join (
  select (select state = 'failed' and not dismissed from workhorse.job_outcome where job_id = candidate.job_id) as open
  offset 0
) as outcome
where last.kind <> 'retried'
  and coalesce(outcome.open, (select not suspended from workhorse.job_run where job_id = candidate.job_id))
