-- Returns the version of the schema, which .ci/generate-schema takes from JobSchema.VERSION. An upgrade replaces it
-- last, so a node that sees the new version sees all of its changes.
-- Locks nothing.
-- This is a stored function because an upgrade can replace it without locking a table.
create function workhorse.schema_version() returns integer
language sql immutable
as 'select ${version}';
