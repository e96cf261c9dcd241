-- Lists the next jobs of a bulk action, in order.
-- Locks: none.
-- Index: bulk_action_job_pk.
select job_id, replacements, turn < 0 as postponed
from workhorse.bulk_action_job
where action_id = :id
order by turn, place, job_id
limit :max_jobs
