-- Returns a row if the counts and groups of dead letters may be incomplete, because their scan stops at :max_scanned
-- dead letters. A cheap index check comes first, so that the scan is skipped if there are no more dead letters than
-- that.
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
