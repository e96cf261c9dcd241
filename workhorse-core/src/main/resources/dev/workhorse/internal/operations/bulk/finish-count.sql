-- Marks the count of a bulk action as finished, and stores how many jobs that were not selected change together with
-- the selected ones. An erasure without jobs has no step that would remove its criteria, so they are removed here.
-- Returns the action.
-- Locks: the caller has locked the action.
-- Index: bulk_action_pk.
update workhorse.bulk_action
set relatives = :relatives,
  criteria = case when total > 0 then nullif(criteria - 'counting', '{}') end
where id = :id
returning id, kind, run_at, criteria, total, relatives, applied, skipped
