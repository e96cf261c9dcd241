--liquibase formatted sql

--changeset workhorse:7-longest-run-succeeded
alter table ${schema}.longest_run add column succeeded boolean not null default true;
comment on column ${schema}.longest_run.succeeded is
  'False while handlers of the type have only begun to wait. Nodes before schema version 7 do not tell that apart.';
