--liquibase formatted sql

--changeset workhorse:7-part-pauses
create table ${schema}.part_pause (
  id uuid not null,
  queue text not null,
  type text not null,
  concurrency_key text not null,
  rank smallint not null,
  paused_at timestamptz not null,
  until timestamptz not null,
  source text not null,
  paused_by text not null,
  reason text not null,
  constraint part_pause_pk primary key (queue, type, concurrency_key),
  constraint part_pause_rank_uq unique (queue, rank)
);
create index part_pause_end_idx on ${schema}.part_pause (until);
comment on table ${schema}.part_pause is
  'Pauses of one type, one concurrency key, or both, in a queue. An empty type or key matches all jobs.';
comment on column ${schema}.part_pause.id is 'Names the pause without its key.';
comment on column ${schema}.part_pause.rank is
  'Its parked jobs have the negated value in job_run.priority, which is below the priorities that claims read.';
comment on column ${schema}.part_pause.until is 'When a worker may delete the row. Claims obey it until then.';
select ${schema}.copy_grants('part_pause');

--changeset workhorse:7-worker-parks-jobs
alter table ${schema}.worker add column parks_jobs boolean;
comment on column ${schema}.worker.parks_jobs is 'Null for a node before schema version 7, which ignores part_pause.';
