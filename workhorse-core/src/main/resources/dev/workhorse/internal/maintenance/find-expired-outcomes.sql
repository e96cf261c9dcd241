-- Lists the next page of finished jobs in one state that maintenance may delete, because the retention set by their
-- handler (keep_until) is over.
-- Locks: none.
-- Index: job_outcome_kept_idx.
select job_outcome.keep_until as at, job_outcome.job_id as id
from workhorse.job_outcome
where job_outcome.state = :state
  and job_outcome.keep_until <= (select workhorse.clock())
  and job_outcome.keep_until >= cast(:after_at as timestamptz)
  and (job_outcome.keep_until > cast(:after_at as timestamptz) or job_outcome.job_id > :after_id)
order by job_outcome.keep_until, job_outcome.job_id
limit :max_rows
