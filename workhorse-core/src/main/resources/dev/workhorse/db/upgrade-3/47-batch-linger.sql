--liquibase formatted sql

--changeset workhorse:3-worker-batch-linger
alter table ${schema}.worker add column batch_linger jsonb;
comment on column ${schema}.worker.batch_linger is 'The size and lingerMs of its batch handlers that linger, by type; null for a node before schema version 3.';
