-- Finds the job that holds a key, unless its ttl or window is over.
-- Locks: none.
-- Index: job_key_hash_uq.
select id as job_id, key_fingerprint
from workhorse.job
where key_hash = :key_hash
  -- coalesce rules out job_key_expiry_idx
  and coalesce(key_expires_at > workhorse.clock(), false)
