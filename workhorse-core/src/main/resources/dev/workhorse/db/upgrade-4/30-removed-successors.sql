--liquibase formatted sql

--changeset workhorse:4-job-outcome-successor-succeeded
alter table ${schema}.job_outcome add column successor_succeeded boolean not null default false;
comment on column ${schema}.job_outcome.successor_succeeded is
  'Whether retention has removed a job that took over from this one, after that work had succeeded.';
