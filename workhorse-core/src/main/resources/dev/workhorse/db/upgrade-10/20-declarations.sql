--liquibase formatted sql

--changeset workhorse:10-declaration
create table ${schema}.declaration (
  kind text not null,
  name text not null,
  value jsonb not null,
  declared_by text not null,
  declared_at timestamptz not null,
  declared_until timestamptz not null,
  constraint declaration_pk primary key (kind, name)
);
comment on table ${schema}.declaration is 'What some nodes declare, and all nodes obey. The kinds listener and handler-retention are named by job type, and ordered-queue by queue. Of the kind retention, the longest of each subject applies.';
comment on column ${schema}.declaration.declared_by is 'The name and the active profiles of the application that declares it. For a setting, also whether its nodes run jobs; empty if any worker may end it.';
comment on column ${schema}.declaration.declared_at is 'When it was first declared as it is now.';
comment on column ${schema}.declaration.declared_until is 'Nodes that declare it as it is now extend this time. It still applies afterwards, but other nodes may then change or end it.';
select ${schema}.copy_grants('declaration');
