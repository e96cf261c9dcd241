--liquibase formatted sql

-- Vacuum never removes a key from a GIN index, so these two grew with each new tag and value. They now store short
-- hashes. They keep their names, which applications may have in a job that rebuilds them.

-- Each lookup reads all pending entries, and a tag now makes three, so their list is shorter than by default.
--changeset workhorse:10-new-tags-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_new_tags_idx;
create index concurrently job_new_tags_idx on ${schema}.job using gin (${schema}.tag_hashes(tags))
  with (gin_pending_list_limit = 1024)
  where tags is not null;

-- Covers only dispatched events, so the emitting transaction does not pay for it. The condition is spelled differently
-- from that of event_dispatched_idx, so that no plan can read that index instead.
--changeset workhorse:10-new-payload-idx runInTransaction:false
drop index concurrently if exists ${schema}.event_new_payload_idx;
create index concurrently event_new_payload_idx on ${schema}.event
  using gin (${schema}.value_hashes(jsonb_set('{}', array[name], payload))) with (gin_pending_list_limit = 64)
  where num_nulls(dispatched_at) = 0;

-- Each analyze would hash 30,000 payloads, for statistics that the planner ignores on a partial index.
--changeset workhorse:10-payload-idx-statistics
alter index ${schema}.event_new_payload_idx alter column 1 set statistics 0;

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
