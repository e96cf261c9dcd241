--liquibase formatted sql

--changeset workhorse:6-returned-probe
alter table ${schema}.queue_control add column returned_probe_id uuid;
comment on column ${schema}.queue_control.returned_probe_id is
  'The latest probe that neither failed nor closed the breaker. The next one waits until its result is recorded.';
