-- For the preview of a bulk action, stores how many jobs that were not selected will end or be retried together with
-- the selected jobs. Returns the action.
-- Locks: the action.
-- Index: bulk_action_pk.
update workhorse.bulk_action
set relatives = :relatives
where id = :id
returning *
