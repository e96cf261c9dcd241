--liquibase formatted sql

--changeset workhorse:2-removed-recurring-job
create table ${schema}.removed_recurring_job (
  name text not null,
  last_job_id uuid not null,
  constraint removed_recurring_job_pk primary key (name)
);
comment on table ${schema}.removed_recurring_job is 'The last jobs of removed recurring jobs, so that a new one of the same name does not overlap with them.';
select ${schema}.copy_grants('removed_recurring_job');
