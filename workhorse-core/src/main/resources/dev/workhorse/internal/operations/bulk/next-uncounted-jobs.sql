-- For the preview of a bulk action, lists the next selected jobs whose related jobs still have to be counted. These are
-- the jobs that may have related jobs, and that note-relatives.sql has not yet stored under the id :notes_id.
-- Locks: none.
-- Indexes: bulk_action_job_id_idx, job_pk, job_child_uq, job_link_pk, job_link_job_idx.
select given.id
from (
  select job_id as id from workhorse.bulk_action_job where action_id = :id and job_id > :after_id
  order by job_id offset 0
) as given
where (select true from workhorse.bulk_action_job where action_id = :notes_id and job_id = given.id limit 1) is null
  and
  \ir has-relatives.part.sql
order by given.id
limit :max_jobs
