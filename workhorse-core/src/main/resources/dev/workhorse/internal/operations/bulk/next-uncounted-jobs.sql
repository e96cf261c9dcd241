-- Lists the next jobs of a bulk action that may have relatives, and that note-relatives.sql has not noted yet.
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
