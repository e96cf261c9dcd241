--liquibase formatted sql

--changeset workhorse:4-type-history
create table ${schema}.type_history (
  at timestamptz not null,
  accepted bigint not null,
  repeated bigint not null,
  succeeded bigint not null,
  failed bigint not null,
  failed_attempts bigint not null,
  postponements bigint not null,
  minutes smallint not null,
  type text not null,
  waits numeric not null,
  runs numeric not null,
  constraint type_history_pk primary key (minutes, at, type),
  constraint type_history_minutes_ck check (minutes in (1, 60))
);
comment on table ${schema}.type_history is
  'Figures by job type, to which each node adds its own once a minute. Kept for eight days.';
comment on column ${schema}.type_history.minutes is
  'How long the row lasts from at. Maintenance moves old minutes into their hour, so no two rows count the same thing.';
comment on column ${schema}.type_history.type is 'Empty for the types beyond the 1,000 that a node tells apart.';
comment on column ${schema}.type_history.waits is
  'A histogram of the times from due to started, with twelve digits for each bucket. The last twelve count times below 1 ms; four buckets follow for each doubling.';
comment on column ${schema}.type_history.runs is 'A histogram of how long handlers ran, in the form of waits.';
select ${schema}.copy_grants('type_history');
