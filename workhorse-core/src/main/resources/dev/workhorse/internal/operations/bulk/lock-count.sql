-- Returns a bulk action of the kind :kind if its count is not finished.
-- Locks: the action, so that it is not discarded while jobs are added.
-- Index: bulk_action_pk.
select id, kind, run_at, criteria, total, relatives, applied, skipped
from workhorse.bulk_action
where id = :id
  and kind = :kind
  and criteria -> 'counting' is not null
for no key update
