-- A cheap pre-check that returns whether an operator has asked to run any recurring job now. It is much quicker to plan
-- than take-due.sql.
-- Locks: none.
-- Index: recurring_job_next_idx.
select exists (
  select
  from workhorse.recurring_job
  where recurring_job.next_at <= (select workhorse.clock())
    and recurring_job.run_now is not null
) as asked
