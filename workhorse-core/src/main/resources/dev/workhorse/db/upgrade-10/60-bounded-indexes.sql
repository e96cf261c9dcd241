--liquibase formatted sql

-- Vacuum never removes a key from a GIN index, so those of tags and events grew with each new tag and value. They now
-- store short hashes. They keep their names, which applications may have in a job that rebuilds them.

-- Each lookup reads all pending entries, and a tag now makes three, so their list is shorter than by default.
--changeset workhorse:10-new-tags-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_new_tags_idx;
create index concurrently job_new_tags_idx on ${schema}.job using gin (${schema}.tag_hashes(tags))
  with (gin_pending_list_limit = 1024)
  where tags is not null;

--changeset workhorse:10-drop-payload-idx runInTransaction:false
drop index concurrently if exists ${schema}.event_payload_idx;

--changeset workhorse:10-payload-idx
alter index ${schema}.event_new_payload_idx rename to event_payload_idx;

-- Nodes of version 9 still find the jobs of a tag, but read all tagged jobs for that. An operator who has renamed the
-- old index keeps it for them.
--changeset workhorse:10-drop-tags-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_tags_idx;

--changeset workhorse:10-tags-idx
alter index ${schema}.job_new_tags_idx rename to job_tags_idx;
