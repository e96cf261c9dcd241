--liquibase formatted sql

--changeset workhorse:2-checkpoint-value-text
alter table ${schema}.checkpoint add column value_text text;
comment on column ${schema}.checkpoint.value_text is 'The value as it was written, if it may hold a map, whose order jsonb does not keep.';
