-- Returns the key of a job that waited behind a started one to that started job, as if it had never been requested.
-- Expects returning_key (job_id, key_hash, key_mode, key_expires_at): the started job, and the key as the other had it.
update workhorse.job
set key_hash = returning_key.key_hash,
    -- a key that was released stays released
    key_mode = returning_key.key_mode,
    key_expires_at = case
      when returning_key.key_mode = job.key_mode then job.key_expires_at
      else returning_key.key_expires_at
    end,
    newer_id = null
from returning_key
where job.id = returning_key.job_id
