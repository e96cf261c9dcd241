-- Locks a bulk action unless it has expired, so that its steps follow each other. Index: bulk_action_pk.
select *
from workhorse.bulk_action
where id = :id
  and prepared_at > workhorse.clock() - interval '24 hours'
for no key update
