-- Returns how often a job was postponed without using an attempt, since it was enqueued or an operator last retried it.
-- Locks: none.
-- Index: job_event_pk.
select coalesce((select times from workhorse.postponement(:job_id)), 0) as times
