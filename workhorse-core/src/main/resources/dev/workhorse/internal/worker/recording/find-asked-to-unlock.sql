-- Returns those of the given attempts that an abort has asked to roll back (see ask-to-unlock.sql). With the fence 0,
-- it returns those that an interrupt has asked.
-- Locks: no rows.
-- Indexes: none.
select given.job_id, given.fence
from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
where
  \ir asked-to-unlock.part.sql
