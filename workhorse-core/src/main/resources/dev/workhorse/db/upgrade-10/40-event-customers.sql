--liquibase formatted sql

--changeset workhorse:10-event-customers
alter table ${schema}.event add column concurrency_key_hash bytea;
comment on column ${schema}.event.concurrency_key_hash is
  'Hash over its dedupe key and its concurrency key, which tells a repeat from the event of another customer; null unless it has both.';
