-- Stores what the jobs of an erasure have matched. Each of them that was ever replaced will be compared again, because
-- that may have happened between the scan and its selection.
-- Locks: the action and those entries.
-- Indexes: bulk_action_pk, bulk_action_job_pk.
with replaced as (
  update workhorse.bulk_action_job set replacements = 0 where action_id = :id and replacements > 0
)
update workhorse.bulk_action set criteria = cast(:criteria as jsonb) where id = :id
