--liquibase formatted sql

--changeset workhorse:4-job-outcome-taken-over
alter table ${schema}.job_outcome add column taken_over boolean not null default false;
comment on column ${schema}.job_outcome.taken_over is
  'Whether maintenance has seen that a redrive or a newer job took over from this dead letter, so that counts skip it.';

--changeset workhorse:4-job-outcome-pending-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_outcome_pending_idx;
create index concurrently job_outcome_pending_idx on ${schema}.job_outcome (finished_at, job_id)
  where state = 'failed' and not dismissed and not taken_over;
