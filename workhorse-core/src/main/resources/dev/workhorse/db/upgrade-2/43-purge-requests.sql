--liquibase formatted sql

--changeset workhorse:2-job-run-purge-request
alter table ${schema}.job_run add column purge_request jsonb;
comment on column ${schema}.job_run.purge_request is 'Who purged the queue while the job was claimed ahead, and why. It applies unless the handler begins.';
