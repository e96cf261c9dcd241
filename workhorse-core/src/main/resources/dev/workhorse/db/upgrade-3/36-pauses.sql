--liquibase formatted sql

-- Nodes of schema version 2 obey every row of queue_control, and insert rows with these defaults.
--changeset workhorse:3-queue-control-source
alter table ${schema}.queue_control add column source text not null default 'operator';
comment on column ${schema}.queue_control.source is 'Who set until: an operator, a handler, or the breaker, which sets a time that has passed.';

--changeset workhorse:3-queue-control-until
alter table ${schema}.queue_control add column until timestamptz not null default 'infinity';
comment on column ${schema}.queue_control.until is 'When the pause ends, unless the breaker is open. No job probes before it.';

--changeset workhorse:3-queue-control-breaker-reason
alter table ${schema}.queue_control add column breaker_reason text;
comment on column ${schema}.queue_control.breaker_reason is 'Why the breaker opened.';

--changeset workhorse:3-queue-control-probe-at
alter table ${schema}.queue_control add column probe_at timestamptz;
comment on column ${schema}.queue_control.probe_at is 'When the next job may probe; null while the breaker is closed.';

--changeset workhorse:3-queue-control-probes
alter table ${schema}.queue_control add column probes integer not null default 0;
comment on column ${schema}.queue_control.probes is 'How often the wait between probes has doubled.';

--changeset workhorse:3-queue-control-probed
alter table ${schema}.queue_control add column probed uuid[] not null default '{}';
comment on column ${schema}.queue_control.probed is 'The jobs that probed last, the latest first. The next probe is another job if there is one.';

--changeset workhorse:3-queue-control-probe-fence
alter table ${schema}.queue_control add column probe_fence bigint;
comment on column ${schema}.queue_control.probe_fence is 'The fence of the latest probe, which runs as long as it has its lease.';
