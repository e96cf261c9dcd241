--liquibase formatted sql

--changeset workhorse:next-job-region
--comment Stands for the version after this one in tests. Each kind of change is here once.
alter table ${schema}.job add column region text not null default 'anywhere';

--changeset workhorse:next-job-region-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_region_idx;
create index concurrently job_region_idx on ${schema}.job (region, created_at);

--changeset workhorse:next-job-run-region
alter table ${schema}.job_run add column region text;

--changeset workhorse:next-job-run-region-ck
alter table ${schema}.job_run add constraint job_run_region_ck check (region <> '') not valid;

--changeset workhorse:next-job-run-region-ck-valid
alter table ${schema}.job_run validate constraint job_run_region_ck;

--changeset workhorse:next-region
create table ${schema}.region (
  name text not null,
  constraint region_pk primary key (name)
);
comment on table ${schema}.region is 'Where jobs may run.';
select ${schema}.copy_grants('region');

--changeset workhorse:next-version splitStatements:false
create or replace function ${schema}.schema_version() returns integer
language sql immutable
as 'select ${next}';
