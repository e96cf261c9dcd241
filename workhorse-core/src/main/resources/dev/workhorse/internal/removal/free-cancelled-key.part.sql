-- Takes the key from a cancelled job if it goes back to an earlier job. It also frees the key of a job that never
-- started, unless its mode is 'dedupe'.
-- Expects cancelled (unstarted, returns_key). The including statement adds the condition that joins it to job.
update workhorse.job
set key_hash = null
from cancelled
-- num_nulls means "is not null", but keeps the planner from scanning the whole index of keys.
where num_nulls(job.key_hash) = 0
  -- A group's callback keeps its key. Otherwise a repeated request would run the members again.
  and job.options ->> 'members' is null
  and ((cancelled.unstarted and job.key_mode <> 'dedupe') or cancelled.returns_key)
