-- Reads the concurrency key of a job for its handler. Only claims with limits per key return it.
-- Locks: none.
-- Index: job_pk.
select concurrency_key from workhorse.job where id = :job_id and concurrency_key is not null
