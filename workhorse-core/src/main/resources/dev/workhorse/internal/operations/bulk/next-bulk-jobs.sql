-- Lists the next jobs that a bulk action has to process, in order.
-- Locks: none.
-- Index: bulk_action_job_pk.
select job_id, replacements, turn, place
from
  \ir remaining-jobs.part.sql
limit :max_jobs
