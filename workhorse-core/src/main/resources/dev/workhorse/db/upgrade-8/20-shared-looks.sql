--liquibase formatted sql

--changeset workhorse:8-shared-looks
create table ${schema}.shared_look (
  begun_at timestamptz not null,
  taken_at timestamptz,
  name text not null,
  role text not null,
  content text,
  constraint shared_look_pk primary key (name, role)
);
comment on table ${schema}.shared_look is
  'The issues of a large incident, which one node reads for all. A cache that holds no data of jobs.';
comment on column ${schema}.shared_look.begun_at is 'When a node last began to read. It may not have finished.';
comment on column ${schema}.shared_look.taken_at is 'When the read that gave the content began.';
comment on column ${schema}.shared_look.role is 'The database user, since not all may see what holds vacuum back.';
select ${schema}.copy_grants('shared_look');
