-- Stores the search criteria by which jobs were selected to have their data erased, so that a job that a newer request
-- replaces can be checked against them again. That check runs if the job's count of replacements differs from the copy
-- in bulk_action_job. The statement resets those copies to 0, so that every job that was ever replaced is checked: it
-- may have been replaced after the search, but before its count was copied.
-- Locks: the action and the updated bulk_action_job rows.
-- Indexes: bulk_action_pk, bulk_action_job_pk.
with replaced as (
  update workhorse.bulk_action_job set replacements = 0 where action_id = :id and replacements > 0
)
update workhorse.bulk_action set criteria = cast(:criteria as jsonb) where id = :id
