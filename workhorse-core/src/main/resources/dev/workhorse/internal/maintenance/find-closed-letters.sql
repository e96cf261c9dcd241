-- Lists the next page of dead letters that maintenance may delete, because they were closed over 14 days ago.
-- Locks: none.
-- Index: job_outcome_closed_idx.
select closed_at as at, job_id as id
from workhorse.job_outcome
where state = 'failed' and keep_until is null and (dismissed or taken_over)
  and closed_at < (select workhorse.clock()) - interval '336 hours'
  and (closed_at, job_id) > (cast(:after_at as timestamptz), :after_id)
order by closed_at, job_id
limit :max_rows
