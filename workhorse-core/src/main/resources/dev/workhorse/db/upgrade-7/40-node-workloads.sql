--liquibase formatted sql

--changeset workhorse:7-worker-application-version
alter table ${schema}.worker add column application_version text;
comment on column ${schema}.worker.application_version is
  'The version of the application on the node; null if it has none, and before schema version 7.';

--changeset workhorse:7-worker-workload
alter table ${schema}.worker add column workload jsonb;
comment on column ${schema}.worker.workload is
  'Its slots, its busy slots and its recent attempts by type, as of its last heartbeat; null before schema version 7.';

--changeset workhorse:7-worker-transactional-types
alter table ${schema}.worker add column transactional_types text[];
comment on column ${schema}.worker.transactional_types is
  'The types whose handlers have transactional = true; null for a node before schema version 7.';

--changeset workhorse:7-worker-batch-sizes
alter table ${schema}.worker add column batch_sizes jsonb;
comment on column ${schema}.worker.batch_sizes is
  'How many jobs its batch handlers take in one call, by type; null for a node before schema version 7.';
