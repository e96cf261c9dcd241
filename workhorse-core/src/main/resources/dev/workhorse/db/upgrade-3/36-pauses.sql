--liquibase formatted sql

-- Nodes of schema version 2 obey every row of queue_control, and insert rows with these defaults.
--changeset workhorse:3-queue-control-ends
alter table ${schema}.queue_control
  add column source text not null default 'operator',
  add column until timestamptz not null default 'infinity',
  add column breaker_reason text,
  add column probe_at timestamptz,
  add column probes integer not null default 0,
  add column probed uuid[] not null default '{}',
  add column probe_fence bigint;
comment on column ${schema}.queue_control.source is 'Who set until: an operator, a handler, or the breaker, which sets a time that has passed.';
comment on column ${schema}.queue_control.until is 'When the pause ends, unless the breaker is open. No job probes before it.';
comment on column ${schema}.queue_control.breaker_reason is 'Why the breaker opened.';
comment on column ${schema}.queue_control.probe_at is 'When the next job may probe; null while the breaker is closed.';
comment on column ${schema}.queue_control.probes is 'How often the wait between probes has doubled.';
comment on column ${schema}.queue_control.probed is 'The jobs that probed last, the latest first. The next probe is another job if there is one.';
comment on column ${schema}.queue_control.probe_fence is 'The fence of the latest probe, which runs as long as it has its lease.';
