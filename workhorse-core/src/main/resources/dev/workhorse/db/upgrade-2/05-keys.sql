--liquibase formatted sql

--changeset workhorse:2-key-secret-wraps
-- A schema that began as version 0 already has the column.
alter table ${schema}.key_secret add column if not exists wraps boolean not null default false;
comment on column ${schema}.key_secret.wraps is 'Whether the schema began as version 0: a key is hashed as that version did, and the result again with the generated secret.';
