--liquibase formatted sql

--changeset workhorse:2-event-job-id
alter table ${schema}.event add column job_id uuid;
comment on column ${schema}.event.job_id is 'The job that a signal is addressed to; null for any other event. A signal has dispatched_at = infinity, so no node dispatches or prunes it.';

--changeset workhorse:2-event-audit
alter table ${schema}.event add column audit jsonb;
comment on column ${schema}.event.audit is 'Who sent a signal, and why.';

--changeset workhorse:2-event-discardable
alter table ${schema}.event add column discardable boolean;
comment on column ${schema}.event.discardable is 'Whether a signal is discarded if its handler cannot read it.';

--changeset workhorse:2-event-job-idx runInTransaction:false
drop index concurrently if exists ${schema}.event_job_idx;
create index concurrently event_job_idx on ${schema}.event (job_id) where job_id is not null;

--changeset workhorse:2-job-wait-signal-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_wait_signal_idx;
create index concurrently job_wait_signal_idx on ${schema}.job_wait (since, job_id)
where ended_at is null and event ~ '^workhorse[.]signal/';

--changeset workhorse:2-signal-name splitStatements:false
-- Returns the name of a signal from that of its event, 'workhorse.signal/<job id>/<name>'; otherwise null.
create function ${schema}.signal_name(event text) returns text
language sql immutable
as $$
  select pg_catalog.substring(event, '^workhorse[.]signal/[^/]+/(.*)')
$$;
