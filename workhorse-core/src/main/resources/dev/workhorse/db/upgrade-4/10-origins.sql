--liquibase formatted sql

--changeset workhorse:4-job-origin
create table ${schema}.job_origin (
  origin_id uuid not null,
  marks bigint[] not null,
  heir_id uuid not null,
  queue text,
  type text,
  key_scope text,
  constraint job_origin_pk primary key (origin_id, marks, heir_id)
);
create index job_origin_heir_idx on ${schema}.job_origin (heir_id);
comment on table ${schema}.job_origin is
  'Leads an erasure to the relatives of a job that was removed or replaced, or has lost its key. A row goes with its heir.';
comment on column ${schema}.job_origin.origin_id is 'The job or event whose erasure reaches the heir.';
comment on column ${schema}.job_origin.marks is
  'Hashes of the tags and keys that the origin had, salted with its id; empty if the row only links the two.';
comment on column ${schema}.job_origin.heir_id is
  'The nearest job or event that is still stored; the origin itself if that has only lost its key.';
comment on column ${schema}.job_origin.queue is 'The queue of the origin; null, like its type, if the row only links the two.';
select ${schema}.copy_grants('job_origin');
