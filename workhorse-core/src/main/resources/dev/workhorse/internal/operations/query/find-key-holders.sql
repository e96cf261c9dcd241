-- Finds the jobs that own a key whose hash starts with the hex digits in :digest. Returns at most two jobs, which is
-- enough to tell that the prefix is ambiguous.
-- Locks: none.
-- Indexes: job_key_hash_uq, job_run_pk.
select id, key_scope, key_preview, key_hash, key_mode, key_expires_at
from workhorse.job
where key_hash between decode(rpad(:digest, 64, '0'), 'hex') and decode(rpad(:digest, 64, 'f'), 'hex')
  and (cast(:scope as text) is null or key_scope = :scope)
  and key_mode not like 'released-%'
  and (
    key_mode <> 'while-unfinished' or
      \ir ../../key/held-while-unfinished.part.sql
  )
limit 2
