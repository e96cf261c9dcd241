--liquibase formatted sql

--changeset workhorse:3-failure-handler
create table ${schema}.failure_handler (
  type text not null,
  failure_type text not null,
  options jsonb not null,
  declared_at timestamptz not null,
  constraint failure_handler_pk primary key (type)
);
comment on table ${schema}.failure_handler is 'Job types that have a failure handler: each of their final failures becomes a job of failure_type.';
comment on column ${schema}.failure_handler.declared_at is 'When a node that has the failure handler last started.';
select ${schema}.copy_grants('failure_handler');

--changeset workhorse:3-job-failure
create table ${schema}.job_failure (
  job_id uuid not null,
  failure_job_id uuid not null,
  compensated_at timestamptz,
  constraint job_failure_pk primary key (job_id)
);
comment on table ${schema}.job_failure is 'Links a job to the failure job of its latest final failure. A failure job names its dead letter in its options, as failureOf.';
comment on column ${schema}.job_failure.compensated_at is 'When the failure handler recorded that it had undone steps; null if it has not.';
select ${schema}.copy_grants('job_failure');
