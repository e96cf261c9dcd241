-- Lists the first :max_jobs jobs of a bulk action, or of a list of its count.
-- Locks: none.
-- Index: bulk_action_job_pk.
select job_id as id from workhorse.bulk_action_job where action_id = :id order by turn, place limit :max_jobs
