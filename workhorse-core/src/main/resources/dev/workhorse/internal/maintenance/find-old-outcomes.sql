-- Lists the next page of finished jobs in one state that maintenance may delete, because they are older than the
-- store's retention of that state. Jobs whose handler set a retention (keep_until) are left out.
-- Locks: none.
-- Index: job_outcome_finished_idx.
select job_outcome.finished_at as at, job_outcome.job_id as id
from workhorse.job_outcome
where job_outcome.state = :state
  and job_outcome.keep_until is null
  and job_outcome.finished_at < (
    select workhorse.clock() -
      \ir state-retention.part.sql
    from workhorse.retentions(true) as retention
    cross join (select cast(:state as text) as state) as wanted
  )
  and job_outcome.finished_at >= cast(:after_at as timestamptz)
  and (job_outcome.finished_at > cast(:after_at as timestamptz) or job_outcome.job_id > :after_id)
order by job_outcome.finished_at, job_outcome.job_id
limit :max_rows
