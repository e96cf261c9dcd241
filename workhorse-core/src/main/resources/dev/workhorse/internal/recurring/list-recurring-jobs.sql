-- Lists recurring jobs by name, starting at :from, each with the state of its last job.
-- Locks: none.
-- Indexes: recurring_job_pk, job_run_pk, job_outcome_pk.
select
  case when (schedule.declared_until < moment.at) is not true then status.next_at end as next_at,
  \ir schedule-columns.part.sql
from workhorse.recurring_job as schedule
cross join (select workhorse.clock() as at offset 0) as moment
left join workhorse.job_outcome on job_outcome.job_id = schedule.last_job_id
cross join lateral (
  \ir schedule-status.part.sql
) as status
where schedule.name >= coalesce(cast(:from as text), '')
order by schedule.name
limit :max_rows
