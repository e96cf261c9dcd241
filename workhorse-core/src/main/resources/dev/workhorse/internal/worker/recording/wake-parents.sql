-- Requests a wake-up for the parents of jobs whose results the same transaction records. The worker knows the parents
-- from the claim, which saves the statements that record results a lookup for each job.
-- Locks: none.
insert into workhorse.follow_up (job_id, kind)
select parent.id, 'wake'
from unnest(cast(:parent_ids as uuid[])) as parent (id)
