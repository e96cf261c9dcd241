--liquibase formatted sql

--changeset workhorse:8-event-concurrency-key
alter table ${schema}.event add column concurrency_key text;
comment on column ${schema}.event.concurrency_key is
  'The concurrency key for the jobs of its subscribers; null for none, and once they all have it.';
