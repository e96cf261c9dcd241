--liquibase formatted sql

--changeset workhorse:4-bulk-action-criteria
alter table ${schema}.bulk_action add column criteria jsonb;
comment on column ${schema}.bulk_action.criteria is
  'What a replaced job must still match to be erased, with tag, text and keys as salted hashes; null once all is done.';
