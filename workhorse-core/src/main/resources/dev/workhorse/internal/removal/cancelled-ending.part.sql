-- The columns that end.part.sql needs to end a job as cancelled.
-- Expects run (type, parent_id) and moment (at).
'cancelled' as state, moment.at, cast(:details as jsonb) as error, run.parent_id,
workhorse.cancelled_until(run.type, moment.at) as keep_until
