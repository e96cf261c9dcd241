--liquibase formatted sql

--changeset workhorse:2-queue-override
create table ${schema}.queue_override (
  queue text not null,
  limits jsonb,
  changes jsonb not null,
  constraint queue_override_pk primary key (queue)
);
comment on table ${schema}.queue_override is 'Limits that operators have set in place of the configured ones; null after a reset.';
select ${schema}.copy_grants('queue_override');

--changeset workhorse:2-worker-queue-limits
alter table ${schema}.worker add column queue_limits jsonb;
comment on column ${schema}.worker.queue_limits is 'The configured limits, by queue; null for a node of schema version 1.';
