-- A subquery for the ids of the latest :max_scanned dead letters that may still need attention: no operator has
-- dismissed them, and they are not flagged as having had their work taken over by another job.
-- Index: job_outcome_pending_idx.
select job_id
from workhorse.job_outcome
where
  \ir pending-letter.part.sql
order by finished_at desc, job_id desc
limit :max_scanned
