-- Finds the jobs that have a key with one of the given hashes, unless an operator has released it. The caller sorts
-- them, because an order by id could make PostgreSQL read job_pk instead.
-- Locks: none.
-- Index: job_key_hash_uq.
select id
from workhorse.job
where key_hash = any (:hashes)
  and key_mode not like 'released-%'
