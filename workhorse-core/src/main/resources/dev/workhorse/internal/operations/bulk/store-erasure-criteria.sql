-- Stores the search criteria of a bulk erasure, which blanks the data of jobs. If a newer request replaces the content
-- of a selected job, the erasure must check that job against the criteria again.
-- A replacement is detected by comparing job.replacements with the copy in bulk_action_job. This statement resets the
-- copies to 0, so that every job that was ever replaced is checked: it may have been replaced after the search, but
-- before its count was copied.
-- Locks: the updated bulk_action_job rows. The caller has locked the action.
-- Indexes: bulk_action_pk, bulk_action_job_pk.
with replaced as (
  update workhorse.bulk_action_job set replacements = 0 where action_id = :id and replacements > 0
)
update workhorse.bulk_action set criteria = criteria || cast(:criteria as jsonb) where id = :id
