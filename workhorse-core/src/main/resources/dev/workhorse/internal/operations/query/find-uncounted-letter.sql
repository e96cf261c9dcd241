-- Returns a row if counts and groups may miss a dead letter. Few letters need no look at their jobs.
-- Locks: none.
-- Indexes: job_outcome_pending_idx, job_pk, job_event_pk.
select true as found
from
  \ir matching-letters.part.sql
where id is null
  and (
    select true
    from workhorse.job_outcome
    where
      \ir pending-letter.part.sql
    order by finished_at desc
    offset :max_scanned
    limit 1
  )
