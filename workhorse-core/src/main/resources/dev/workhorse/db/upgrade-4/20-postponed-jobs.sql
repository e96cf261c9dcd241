--liquibase formatted sql

-- A job enters this index only after a claim that counted no attempt, or after an operator's retry. Scheduled jobs come
-- first, so that a mass retry cannot hide them.
--changeset workhorse:4-job-run-postponed-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_postponed_idx;
create index concurrently job_run_postponed_idx on ${schema}.job_run ((state <> 'scheduled'), run_at)
  where attempt = 0 and fence > 0;
