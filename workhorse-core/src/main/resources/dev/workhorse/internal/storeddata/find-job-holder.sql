-- Finds the job that owns a key, and returns its payload and whether an earlier release of Workhorse stored that key.
-- Returns no row if the key is free.
-- Locks: none.
-- Indexes: job_key_hash_uq.
select cast(payload as text) as payload, secret_tag is null as older
from workhorse.job
where key_hash = :key_hash
  and coalesce(key_expires_at > (select workhorse.clock()), true)
