-- Requests a wake-up for the parents of child jobs whose results the same transaction records. The worker knows the
-- parents' ids from the claim, so record-results.sql need not look them up.
-- Locks: none.
insert into workhorse.follow_up (job_id, kind)
select parent.id, 'wake'
from unnest(cast(:parent_ids as uuid[])) as parent (id)
