--liquibase formatted sql

--changeset workhorse:5-subscription-declared-until
alter table ${schema}.subscription add column declared_until timestamptz;
comment on column ${schema}.subscription.declared_until is
  'Nodes that declare it as it is now extend this time. Once it has passed, a worker that declares it otherwise replaces it.';
