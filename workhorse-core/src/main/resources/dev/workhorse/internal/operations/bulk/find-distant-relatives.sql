-- Lists the relatives of an erasure's jobs that older releases left without a row in job_origin: the jobs of pruned
-- events (up to 0.4.0), and the failure jobs of earlier failures (up to 0.5.0).
-- Locks: none.
-- Indexes: bulk_action_job_pk and those of find-family.sql. It scans job once, because an index would slow down every
-- request.
with recursive
\ir selected-family.part.sql
select job.id
from workhorse.job
where (cast(coalesce(job.event ->> 'emittedBy', job.options ->> 'failureOf') as uuid) in (select id from family))
    is true
  and job.options -> 'erased' is null
except
select family.id from family
limit :max_jobs
