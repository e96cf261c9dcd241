--liquibase formatted sql

--changeset workhorse:3-job-wait-answer-schema
alter table ${schema}.job_wait add column answer_schema text;
comment on column ${schema}.job_wait.answer_schema is 'The JSON Schema of the awaited signal, as text to keep the order of its members; null if the type was not described, and once the wait is decided.';
