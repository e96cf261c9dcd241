--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:11-version splitStatements:false
create or replace function ${schema}.schema_version() returns integer
language sql immutable
as 'select 11';
