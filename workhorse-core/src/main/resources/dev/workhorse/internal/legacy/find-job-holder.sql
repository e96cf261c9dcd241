-- Reads the job that holds a key, and whether an earlier release stored that key.
-- Locks: none.
-- Indexes: job_key_hash_uq.
select cast(payload as text) as payload, secret_tag is null as older
from workhorse.job
where key_hash = :key_hash
  and coalesce(key_expires_at > (select workhorse.clock()), true)
