-- The latest :max_scanned dead letters that may be open, as a query.
-- Index: job_outcome_pending_idx.
select job_id
from workhorse.job_outcome
where
  \ir pending-letter.part.sql
order by finished_at desc, job_id desc
limit :max_scanned
