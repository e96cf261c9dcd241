--liquibase formatted sql

--changeset workhorse:6-bulk-action-comments
-- This table gets no new column, because released nodes read it with "select *". PostgreSQL would refuse their
-- prepared statements, once on each connection.
comment on column ${schema}.bulk_action.criteria is
  'An erasure: what a replaced job must still match, with tag, text and keys as salted hashes; null once all is done. '
  'A cancellation: askedToStop, the number of applied jobs that were running.';
comment on column ${schema}.bulk_action.run_at is
  'The target of a reschedule, or the latest start of the attempts that an abort ends.';
