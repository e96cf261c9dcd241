--liquibase formatted sql

--changeset workhorse:3-event-emitter-idx runInTransaction:false
drop index concurrently if exists ${schema}.event_emitter_idx;
create index concurrently event_emitter_idx on ${schema}.event (emitted_by) where emitted_by is not null;
