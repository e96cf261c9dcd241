--liquibase formatted sql

--changeset workhorse:10-failure-handler-on-cancel
alter table ${schema}.failure_handler add column on_cancel boolean not null default false;
comment on column ${schema}.failure_handler.on_cancel is
  'Whether a job that is cancelled after it has stored a step gets a failure job, too.';
