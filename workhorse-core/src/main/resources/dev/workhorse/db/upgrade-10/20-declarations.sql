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
comment on table ${schema}.declaration is 'What the code of some nodes declares, and all nodes obey. A row of the kind listener is named by its job type.';
comment on column ${schema}.declaration.declared_by is 'The name and the active profiles of the application that declares it.';
comment on column ${schema}.declaration.declared_at is 'When it was first declared as it is now.';
comment on column ${schema}.declaration.declared_until is 'Nodes that declare it as it is now extend this time. It still applies afterwards, but other nodes may then change or end it.';
select ${schema}.copy_grants('declaration');
