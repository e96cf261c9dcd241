--liquibase formatted sql

--changeset workhorse:10-awaited-events
create table ${schema}.awaited_event (
  awaited_at timestamptz not null,
  job_id uuid not null,
  event text not null,
  type text not null,
  constraint awaited_event_pk primary key (event, type, job_id, awaited_at)
);
create index awaited_event_age_idx on ${schema}.awaited_event (awaited_at);
comment on table ${schema}.awaited_event is
  'The events that job types await. Such an event is kept while an older job of the type is unfinished.';
comment on column ${schema}.awaited_event.awaited_at is 'When a job began to wait. A type adds a row every 30 days.';
comment on column ${schema}.awaited_event.job_id is
  'That job, which may be gone. It is in the key so that no handler waits for the open transaction of another.';
select ${schema}.copy_grants('awaited_event');
