-- Reads the payload of the job that holds a key. Locks nothing. Index: job_key_hash_uq.
select cast(payload as text) as payload
from workhorse.job
where key_hash = :key_hash
  and coalesce(key_expires_at > (select workhorse.clock()), true)
