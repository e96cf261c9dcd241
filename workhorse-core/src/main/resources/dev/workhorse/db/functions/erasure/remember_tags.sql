-- Prepares for a finished job to take the payload of a request with the given tags. The job keeps its own tags, so an
-- erasure by the request's must find it through job_origin. Forgets the tags of the payload before. Returns true.
-- The caller has locked the job. Locks its rows of job_origin. Indexes: job_pk, job_origin_pk.
-- A function because only retained requests are to pay for its statements.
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
