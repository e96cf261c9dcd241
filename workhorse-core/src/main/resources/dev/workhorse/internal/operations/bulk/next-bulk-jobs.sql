-- Lists the next jobs that a bulk action has to process, in order. The columns turn and place are the sort key; see
-- select-bulk-jobs.sql.
-- Locks: none.
-- Index: bulk_action_job_pk.
select job_id, replacements, turn < 0 as postponed
from workhorse.bulk_action_job
where action_id = :id
order by turn, place, job_id
limit :max_jobs
