--liquibase formatted sql

-- If no key was held at the last analyze, the planner takes this index for empty and would read all of it to find one
-- hash. The second condition is always true, but the planner sees that only in a query that tests the expiry. A lookup
-- by hash or id must therefore hide such a test in coalesce.
--changeset workhorse:2-job-key-expiry-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_key_expiry_idx;
create index concurrently job_key_expiry_idx on ${schema}.job (key_expires_at)
  where key_hash is not null and (key_expires_at is not null or key_expires_at is null);

--changeset workhorse:2-drop-job-key-expires-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_key_expires_idx;
