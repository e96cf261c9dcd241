--liquibase formatted sql

-- Jobs without a concurrency key have equal entries here. Merging them fills a page with so many that its repeated
-- clean-ups make up a sixth of a claim.
--changeset workhorse:2-job-run-running-idx-duplicates
alter index ${schema}.job_run_running_idx set (deduplicate_items = off);

-- A claim adds a second entry for each of its jobs. Merging the pairs costs more than it saves, as both soon go.
--changeset workhorse:2-job-run-pk-duplicates
alter index ${schema}.job_run_pk set (deduplicate_items = off);
