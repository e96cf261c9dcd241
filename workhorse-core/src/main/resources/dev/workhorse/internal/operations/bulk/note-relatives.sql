-- For the preview of a bulk action, collects related jobs that the action will affect. Stores each given job once in
-- bulk_action_job, under the temporary id :notes_id. find-consequences.sql reads these rows and deletes them before the
-- commit.
-- Locks: no existing row.
-- Index: bulk_action_job_pk.
insert into workhorse.bulk_action_job (action_id, turn, place, job_id, replacements)
select :notes_id, 0, 0, given.id, 0
from unnest(cast(:ids as uuid[])) as given (id)
on conflict do nothing
