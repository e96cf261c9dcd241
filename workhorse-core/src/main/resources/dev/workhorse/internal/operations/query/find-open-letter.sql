-- A cheap pre-check that returns a row if there may be a dead letter that was not dismissed, redriven or replaced. If
-- there is none, the caller skips a larger statement that is costly to plan.
-- Locks: none.
-- Index: job_outcome_pending_idx.
select true as found
from workhorse.job_outcome
where
  \ir pending-letter.part.sql
order by finished_at desc
limit 1
