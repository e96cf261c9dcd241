--liquibase formatted sql

--changeset workhorse:10-held-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_event_held_idx;
create index concurrently job_event_held_idx on ${schema}.job_event (at)
  where kind = 'postponed' and details -> 'held' is not null;
