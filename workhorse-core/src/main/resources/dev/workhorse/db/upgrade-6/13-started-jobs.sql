--liquibase formatted sql

--changeset workhorse:6-started-jobs
comment on column ${schema}.job.redrive_request is
  'Hash over the id of the request with which an operator redrove or started the job; null for any other job.';
