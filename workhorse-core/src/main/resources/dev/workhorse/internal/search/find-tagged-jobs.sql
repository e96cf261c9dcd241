-- Finds all jobs with a tag. Returns no row if there are :max_jobs or more.
-- Locks: none.
-- Index: job_tags_idx.
select coalesce(array_agg(tagged.id), '{}') as ids
from (
  select job.id
  from workhorse.job
  where
    \ir has-tag.part.sql
  limit :max_jobs
) as tagged
having count(*) < :max_jobs
