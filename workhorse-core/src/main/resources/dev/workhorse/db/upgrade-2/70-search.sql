--liquibase formatted sql

--changeset workhorse:2-event-emitted-by
alter table ${schema}.event add column emitted_by uuid;
comment on column ${schema}.event.emitted_by is 'The job that emitted the event through its context; null for any other event.';

-- The error of a dead letter, or of a live job that has not got past its last failed attempt.
--changeset workhorse:2-current-error splitStatements:false
create function ${schema}.current_error(of_job uuid) returns table (error jsonb)
language sql stable
as $$
  select job_outcome.error
  from ${schema}.job_outcome
  where job_outcome.job_id = of_job
    and job_outcome.state in ('failed', 'superseded')
  union all
  select last.details
  from ${schema}.job_run
  cross join lateral (
    select job_event.kind, job_event.details
    from ${schema}.job_event
    where job_event.job_id = job_run.job_id
      and job_event.kind in ('attempt-failed', 'retried')
    order by job_event.id desc
    limit 1
  ) as last
  where job_run.job_id = of_job
    and job_run.attempt > 0
    and not job_run.suspended
    and last.kind = 'attempt-failed'
$$;
