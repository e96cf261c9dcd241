-- Finds the live job that owns a key of the mode while-unfinished. This is not a condition of find-holder.sql, so that
-- requests with other keys never open job_run.
-- Locks: none.
-- Indexes: job_key_hash_uq, job_run_pk.
select id as job_id, key_fingerprint
from workhorse.job
where key_hash = :key_hash
  and
    \ir ../key/held-while-unfinished.part.sql
