-- Stores the search criteria by which jobs were selected to have their data erased, so that a job that a newer request
-- replaces can be checked against them again. Also resets the stored replacement counts to 0, which forces that check
-- for every job that was ever replaced. The replacement may have happened after the search but before the job was added
-- to the action.
-- Locks: the action and the updated bulk_action_job rows.
-- Indexes: bulk_action_pk, bulk_action_job_pk.
with replaced as (
  update workhorse.bulk_action_job set replacements = 0 where action_id = :id and replacements > 0
)
update workhorse.bulk_action set criteria = cast(:criteria as jsonb) where id = :id
