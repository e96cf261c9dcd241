--liquibase formatted sql

--changeset workhorse:2-job-waiter
create table ${schema}.job_waiter (
  job_id uuid not null,
  checked integer not null default 0,
  released boolean not null default false,
  watched_id uuid,
  check_at timestamptz,
  constraint job_waiter_pk primary key (job_id)
) with (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 1000);
create index job_waiter_watched_idx on ${schema}.job_waiter (watched_id, job_id) where watched_id is not null;
create index job_waiter_check_idx on ${schema}.job_waiter (check_at, job_id) where check_at is not null;
comment on table ${schema}.job_waiter is 'Dependent jobs and the callbacks of groups.';
select ${schema}.copy_grants('job_waiter');

--changeset workhorse:2-job-link
create table ${schema}.job_link (
  waiter_id uuid not null,
  place integer not null,
  job_id uuid not null,
  kind text not null,
  own boolean not null,
  ended text,
  constraint job_link_pk primary key (waiter_id, place)
);
create index job_link_job_idx on ${schema}.job_link (job_id, waiter_id);
create index job_link_unsuccessful_idx on ${schema}.job_link (waiter_id, place) where ended is not null;
comment on table ${schema}.job_link is 'The prerequisites of each waiter.';
select ${schema}.copy_grants('job_link');

--changeset workhorse:2-link-notice
create table ${schema}.link_notice (
  id bigint generated always as identity,
  job_id uuid not null,
  constraint link_notice_pk primary key (id)
) with (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 1000);
comment on table ${schema}.link_notice is 'Watched jobs that have ended, until their waiters are due for a check.';
select ${schema}.copy_grants('link_notice');

--changeset workhorse:2-job-run-watched
alter table ${schema}.job_run add column watched boolean not null default false;
comment on column ${schema}.job_run.watched is 'Whether a waiter must be checked when this job ends.';

--changeset workhorse:2-job-newer-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_newer_idx;
create index concurrently job_newer_idx on ${schema}.job (newer_id) where newer_id is not null;

-- Triggers cover every statement that ends or removes a job, including those of nodes of schema version 1.
--changeset workhorse:2-notice-end splitStatements:false
create function ${schema}.notice_end() returns trigger
language plpgsql
as $$
begin
  insert into ${schema}.link_notice (job_id) values (old.job_id);
  return null;
end
$$;
create trigger notice_end after delete on ${schema}.job_run
for each row when (old.watched) execute function ${schema}.notice_end();

--changeset workhorse:2-notice-removal splitStatements:false
create function ${schema}.notice_removal() returns trigger
language plpgsql
set enable_seqscan = off
as $$
begin
  update ${schema}.job_waiter set watched_id = null, check_at = ${schema}.clock() where job_id = old.id;
  return null;
end
$$;
create trigger notice_removal after delete on ${schema}.job
for each row when (pg_catalog.jsonb_exists_any(old.options, '{after,afterEnd,members}'))
execute function ${schema}.notice_removal();
