-- Replaces the only schedule in the store with a daily one for each job, which becomes its last run.
with model as (
  delete from workhorse.recurring_job returning *
)
insert into workhorse.recurring_job
select copy.*
from model
cross join workhorse.job
cross join date_trunc('second', job.created_at) as planned
cross join jsonb_populate_record(cast(row(model.*) as workhorse.recurring_job), jsonb_build_object(
  'name', job.occurrence ->> 'name', 'payload', job.payload,
  'cron', to_char(planned at time zone 'UTC', 'FMSS FMMI FMHH24') || ' * * *',
  'last_job_id', job.id, 'last_at', planned, 'next_at', planned + interval '24 hours'
)) as copy
