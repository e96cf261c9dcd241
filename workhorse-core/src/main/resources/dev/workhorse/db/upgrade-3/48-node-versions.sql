--liquibase formatted sql

--changeset workhorse:3-worker-version
alter table ${schema}.worker add column version text;
comment on column ${schema}.worker.version is 'The version of Workhorse on the node; null for 0.3.0 and earlier.';
