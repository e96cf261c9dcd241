-- Returns a row if any dead letter may be open. It spares a store without one the planning of a larger statement.
-- Locks: none.
-- Index: job_outcome_pending_idx.
select true as found
from workhorse.job_outcome
where
  \ir pending-letter.part.sql
order by finished_at desc
limit 1
