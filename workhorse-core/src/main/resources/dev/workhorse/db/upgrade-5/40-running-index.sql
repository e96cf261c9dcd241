--liquibase formatted sql

-- Two indexes change their columns and keep their names. Keys now count their running jobs in job_run_holder_idx.
--changeset workhorse:5-new-holder-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_new_holder_idx;
create index concurrently job_run_new_holder_idx on ${schema}.job_run (queue, concurrency_key)
  with (deduplicate_items = off)
  where holds_key or (state = 'running' and concurrency_key is not null);

--changeset workhorse:5-drop-holder-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_holder_idx;

--changeset workhorse:5-holder-idx
alter index ${schema}.job_run_new_holder_idx rename to job_run_holder_idx;

-- A queue can then count its running jobs from a time on, and skip the entries that an old snapshot keeps.
--changeset workhorse:5-new-running-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_new_running_idx;
create index concurrently job_run_new_running_idx on ${schema}.job_run (queue, started_at)
  with (deduplicate_items = off)
  where state = 'running';

--changeset workhorse:5-drop-running-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_running_idx;

--changeset workhorse:5-running-idx
alter index ${schema}.job_run_new_running_idx rename to job_run_running_idx;
