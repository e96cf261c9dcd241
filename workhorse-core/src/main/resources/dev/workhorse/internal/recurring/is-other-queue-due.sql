-- Returns whether a recurring job is due outside :skipped_queues. That costs far less than to run take-due.sql.
-- Locks: none.
-- Index: recurring_job_next_idx.
select (
  select true
  from workhorse.recurring_job
  where next_at <= (select workhorse.clock()) and queue <> all (:skipped_queues)
  order by next_at
  limit 1
) is not null as due
