-- Returns a row if any dead letter is not dismissed. It spares a store without one the planning of a larger statement.
-- Locks: none.
-- Index: job_outcome_open_idx.
select true as found
from workhorse.job_outcome
where state = 'failed' and not dismissed
order by finished_at desc
limit 1
