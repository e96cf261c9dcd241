-- Returns the share of recurring jobs that are on time and whose latest finished run has succeeded, for each of the
-- given types and its queues. It leaves out those that are paused, have ended or have never run.
-- Locks: none.
-- Indexes: job_run_pk, job_outcome_pk; it scans recurring_job.
select
  schedule.queue, schedule.type,
  avg(cast(
    status.unsuccessful_since is null and (status.next_at < moment.at - interval '1 minute') is not true as integer
  )) as ratio
from (
  select *
  from workhorse.recurring_job
  where type = any (cast(:types as text[])) and paused is null and next_at is not null and last_job_id is not null
  limit 10000
) as schedule
cross join (select workhorse.clock() as at offset 0) as moment
left join lateral (
  select * from workhorse.job_outcome where job_id = schedule.last_job_id limit 1
) as job_outcome on true
cross join lateral (
  \ir ../../recurring/schedule-status.part.sql
) as status
group by schedule.queue, schedule.type
