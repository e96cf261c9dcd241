-- Saves hashes of a request's tags in job_origin, so that an erasure of personal data by tag finds the request's
-- payload. This is needed when the job with the request's dedupe key has already finished (the outcome "retained"):
-- that job then stores the new payload, but keeps its own tags. The hashes saved for the previous payload are deleted.
-- Always returns true.
-- The caller has locked the job. Locks its rows of job_origin. Indexes: job_pk, job_origin_pk.
-- This is a stored function because its statements must run only for retained requests, and cost other requests
-- nothing.
create function workhorse.remember_tags(of_job uuid, given text[]) returns boolean
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
begin
  delete from workhorse.job_origin where origin_id = of_job and heir_id = of_job;
  insert into workhorse.job_origin (origin_id, marks, heir_id, queue, type, key_scope)
  select
    job.id,
    array(
      select distinct workhorse.origin_mark(job.id, mark.kind, mark.value)
      from (
        \ir ../../../internal/removal/tag-criteria.part.sql
      ) as mark (kind, value)
      order by 1
    ),
    job.id, job.queue, job.type, job.key_scope
  from (
    select id, queue, type, key_scope, given as tags
    from workhorse.job
    where id = of_job and not given <@ coalesce(tags, '{}')
  ) as job;
  return true;
end
$$;
