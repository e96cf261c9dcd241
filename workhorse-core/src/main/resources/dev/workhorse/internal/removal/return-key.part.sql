-- Gives a key back to its previous owner. A later request had taken the key from a started job, and its new job waited
-- for that job to end. That waiting job is now cancelled or purged, so the key returns as if the later request had
-- never been made.
-- Expects returning_key (job_id, key_hash, key_mode, key_expires_at): the started job, and the key as the waiting job
-- had it.
update workhorse.job
set key_hash = returning_key.key_hash,
    -- Copy the mode, so that a key that an operator has released stays released.
    key_mode = returning_key.key_mode,
    key_expires_at = case
      when returning_key.key_mode = job.key_mode then job.key_expires_at
      else returning_key.key_expires_at
    end,
    newer_id = null
from returning_key
where job.id = returning_key.job_id
