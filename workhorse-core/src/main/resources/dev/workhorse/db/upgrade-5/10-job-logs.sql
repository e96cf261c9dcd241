--liquibase formatted sql

--changeset workhorse:5-job-logs
-- The lines share the row of the progress, which the nodes of every release erase and remove with its job.
alter table ${schema}.job_progress add column log jsonb;
comment on column ${schema}.job_progress.log is
  'The last lines of the latest attempt that has logged any, if its handler always keeps its log.';

--changeset workhorse:5-optional-progress
alter table ${schema}.job_progress alter column value drop not null;

--changeset workhorse:5-optional-progress-time
alter table ${schema}.job_progress alter column stored_at drop not null;
comment on column ${schema}.job_progress.stored_at is 'When value was stored. Both are null if there is only a log.';
