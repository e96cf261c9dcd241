-- Returns a bulk action unless it has expired.
-- Locks: the action, so that its steps run one at a time.
-- Index: bulk_action_pk.
select *
from workhorse.bulk_action
where id = :id
  and prepared_at > workhorse.clock() - interval '24 hours'
for no key update
