-- Deletes bulk actions or lists of a count, but not their jobs.
-- Locks: the actions, so it waits for a step that is in progress. An action comes before its lists in :ids.
-- Index: bulk_action_pk.
delete from workhorse.bulk_action
where id = any (array(
  select action.id
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (select id from workhorse.bulk_action where id = given.id for update) as action
))
