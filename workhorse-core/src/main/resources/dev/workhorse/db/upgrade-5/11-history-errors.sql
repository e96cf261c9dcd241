--liquibase formatted sql

--changeset workhorse:5-history-errors
alter table ${schema}.type_history add column errors jsonb;
comment on column ${schema}.type_history.errors is
  'How often each of up to ten classes of errors occurred; the empty name counts the others. Null without errors.';
