-- Returns a bulk action unless it has expired, or its count is not finished.
-- Locks: the action, so that its steps run one at a time.
-- Index: bulk_action_pk.
select id, kind, run_at, criteria, total, relatives, applied, skipped
from workhorse.bulk_action
where id = :id
  and prepared_at > workhorse.clock() - interval '24 hours'
  and criteria -> 'counting' is null
for no key update
