--liquibase formatted sql

--changeset workhorse:3-bulk-action-job-id-idx runInTransaction:false
drop index concurrently if exists ${schema}.bulk_action_job_id_idx;
create index concurrently bulk_action_job_id_idx on ${schema}.bulk_action_job (job_id, action_id);

--changeset workhorse:3-bulk-action-job-turn
comment on column ${schema}.bulk_action_job.turn is 'Orders the jobs: the due time in microseconds, negative where the newest go first, corrected for jobs that wait for others.';
