-- Stores how many unselected jobs end or are retried with those of a bulk action, and returns the action.
-- Locks: the action.
-- Index: bulk_action_pk.
update workhorse.bulk_action
set relatives = :relatives
where id = :id
returning *
