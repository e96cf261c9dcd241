--liquibase formatted sql

-- Widens job_run_retrying_idx by the postponed jobs, since one more index would slow down every request. The condition
-- of the old index implies this one, so old nodes use it too.
--changeset workhorse:4-job-run-setback-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_setback_idx;
create index concurrently job_run_setback_idx on ${schema}.job_run (run_at)
  where not suspended
    and (attempt > case when state = 'running' then 1 else 0 end or (state = 'scheduled' and fence > 0));

--changeset workhorse:4-drop-job-run-retrying-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_retrying_idx;
