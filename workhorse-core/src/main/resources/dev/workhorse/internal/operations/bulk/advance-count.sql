-- Stores how far the count of a bulk action has come, and returns the action.
-- Locks: the caller has locked the action.
-- Index: bulk_action_pk.
update workhorse.bulk_action
set criteria = jsonb_set(criteria, '{counting}', cast(:position as jsonb))
where id = :id
returning id, kind, run_at, criteria, total, relatives, applied, skipped
