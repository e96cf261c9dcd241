-- Deletes the jobs of the actions that discard-bulk-actions.sql has deleted. As a statement of its own, it also sees
-- the jobs that a count added while the other one waited.
-- Locks: the deleted rows.
-- Index: bulk_action_job_pk.
delete from workhorse.bulk_action_job where action_id = any (cast(:ids as uuid[]))
