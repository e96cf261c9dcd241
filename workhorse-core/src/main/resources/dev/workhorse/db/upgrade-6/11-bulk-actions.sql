--liquibase formatted sql

--changeset workhorse:6-bulk-action-asked-to-stop
alter table ${schema}.bulk_action add column asked_to_stop bigint not null default 0;
comment on column ${schema}.bulk_action.asked_to_stop is
  'How many of the applied jobs were running, so that a cancellation could only ask them to stop.';
comment on column ${schema}.bulk_action.run_at is
  'The target of a reschedule, or the latest start of the attempts that an abort ends.';
