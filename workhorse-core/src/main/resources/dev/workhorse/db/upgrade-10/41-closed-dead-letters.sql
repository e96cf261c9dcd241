--liquibase formatted sql

--changeset workhorse:10-closed-at
alter table ${schema}.job_outcome add column closed_at timestamptz;
comment on column ${schema}.job_outcome.closed_at is
  'When this dead letter was dismissed, or another job took over. Null until maintenance has copied it from the history.';

--changeset workhorse:10-closed-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_outcome_closed_idx;
create index concurrently job_outcome_closed_idx on ${schema}.job_outcome (closed_at, job_id)
  where state = 'failed' and keep_until is null and (dismissed or taken_over);
