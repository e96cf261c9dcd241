-- Notes each of the given jobs once, in a list of its own that find-consequences.sql deletes before the commit.
-- Locks: no existing row.
-- Index: bulk_action_job_pk.
insert into workhorse.bulk_action_job (action_id, turn, place, job_id, replacements)
select :notes_id, 0, 0, given.id, 0
from unnest(cast(:ids as uuid[])) as given (id)
on conflict do nothing
