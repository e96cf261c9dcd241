--liquibase formatted sql

--changeset workhorse:3-job-event-known-kind
-- Stored rows need no validation: they passed the narrower constraint that this one replaces.
alter table ${schema}.job_event add constraint job_event_known_kind_ck check (kind in (
  'attempt-failed', 'lease-expired', 'attempt-released', 'cancel-requested', 'cancelled', 'key-released', 'purged',
  'redriven', 'run-now', 'superseded', 'retried', 'dismissed', 'handler-released', 'rescheduled', 'signal-discarded',
  'postponed'
)) not valid;

--changeset workhorse:3-job-event-old-kinds
alter table ${schema}.job_event drop constraint job_event_kinds_ck;
