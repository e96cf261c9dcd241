--liquibase formatted sql

--changeset workhorse:7-ready-by-key
create or replace view ${schema}.ready_by_key as
select
  job_run.ctid as row_id, job_run.job_id, job_run.queue, job_run.type, job_run.run_at, -job_run.priority as rank,
  case job_run.state when 'ready' then job_run.concurrency_key end as key
from ${schema}.job_run
where case job_run.state when 'ready' then job_run.concurrency_key end is not null
  and -job_run.priority <= ${schema}.last_claimed_rank();
