--liquibase formatted sql

--changeset workhorse:5-node-setups
create table ${schema}.node_setup (
  id uuid not null,
  reported_at timestamptz not null,
  valid_until timestamptz not null,
  succeeded_ms bigint not null,
  failed_ms bigint not null,
  cancelled_ms bigint not null,
  events_ms bigint not null,
  runs_jobs boolean not null,
  name text not null,
  warning_names text[] not null,
  warning_texts text[] not null,
  constraint node_setup_pk primary key (id)
);
comment on table ${schema}.node_setup is
  'The retention and the set-up warnings of each running node, with or without a worker. Only the page reads it.';
comment on column ${schema}.node_setup.id is 'Not the id in the table worker.';
comment on column ${schema}.node_setup.valid_until is 'When the node counts as gone unless it reports again.';
comment on column ${schema}.node_setup.events_ms is
  'How long the node keeps dispatched events. The other columns in ms say the same for finished jobs.';
comment on column ${schema}.node_setup.warning_texts is 'One for each element of warning_names.';
select ${schema}.copy_grants('node_setup');
