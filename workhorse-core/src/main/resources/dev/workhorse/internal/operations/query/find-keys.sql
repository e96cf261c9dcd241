-- Finds the jobs that own the keys with the given hashes. Keys that an operator has released are left out.
-- Locks: none.
-- Index: job_key_hash_uq.
select id, key_scope, key_preview, key_hash, key_mode, key_expires_at
from workhorse.job
where key_hash = any (:hashes)
  and key_mode not like 'released-%'
