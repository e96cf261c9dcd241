-- Tells how often a job was postponed.
-- Locks: none.
-- Index: job_event_pk.
select coalesce((select times from workhorse.postponement(:job_id)), 0) as times
