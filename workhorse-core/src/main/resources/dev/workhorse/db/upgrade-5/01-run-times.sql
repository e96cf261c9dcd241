--liquibase formatted sql

--changeset workhorse:5-longest-runs
create table ${schema}.longest_run (
  run_ms bigint not null,
  noted_at timestamptz not null,
  type text not null,
  constraint longest_run_pk primary key (type)
);
comment on table ${schema}.longest_run is
  'The longest that a handler of each job type has run before it succeeded or began to wait.';
comment on column ${schema}.longest_run.noted_at is
  'When run_ms was set. After 35 days, the next run may halve it, so that one outlier does not count for ever.';
select ${schema}.copy_grants('longest_run');

--changeset workhorse:5-worker-timeouts
alter table ${schema}.worker add column timeouts_ms jsonb;
comment on column ${schema}.worker.timeouts_ms is
  'The execution timeouts of its handlers that have one, by type; null for a node before schema version 5.';
