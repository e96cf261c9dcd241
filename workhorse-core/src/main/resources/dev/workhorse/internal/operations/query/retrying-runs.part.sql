-- The runs that may be retrying, as a query: the first :max_scanned by due time that have used an attempt, and as many
-- that may have been postponed without one. last_setback says which of them are. capped tells whether a scan was full.
-- Indexes: job_run_retrying_idx, job_run_postponed_idx.
select run.*, count(*) over (partition by run.attempt = 0) = :max_scanned as capped
from (
  (
    select job_id, queue, type, state, attempt, fence, suspended, run_at
    from workhorse.job_run
    where
      \ir used-attempt.part.sql
    order by run_at
    limit :max_scanned
  )
  union all
  (
    select job_id, queue, type, state, attempt, fence, suspended, run_at
    from workhorse.job_run
    where
      \ir maybe-postponed.part.sql
    order by state <> 'scheduled', run_at
    limit :max_scanned
  )
) as run
