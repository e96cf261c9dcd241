-- Finds the jobs that own the keys with the given hashes. Keys that an operator has released are left out.
-- A key that is held only while its job is unfinished is left out once that job has ended, unless :with_finished is
-- set.
-- Locks: none.
-- Indexes: job_key_hash_uq, job_run_pk.
select id, key_scope, key_preview, key_hash, key_mode, key_expires_at
from workhorse.job
where key_hash = any (:hashes)
  and key_mode not like 'released-%'
  and (
    :with_finished or key_mode <> 'while-unfinished' or
      \ir ../../key/held-while-unfinished.part.sql
  )
