-- Lists values to suggest in the filters of a job search: up to :max_rows job types, queues and tags each, the most
-- frequent first. They come from nodes, recurring jobs, the newest :max_jobs jobs, and a tenth as many unfinished jobs
-- and dead letters. Those two are read separately, because the newest jobs may all be runs of one frequent recurring
-- job.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_failed_idx, recurring_job_pk; it scans worker, which is small.
with notable as materialized (
  (select job_id from workhorse.job_run order by job_id desc limit :max_jobs / 10)
  union all
  (select job_id from workhorse.job_outcome where state = 'failed' order by finished_at desc limit :max_jobs / 10)
),
sampled as materialized (
  select type, queue, tags, count(*) as jobs
  from (
    (select job.type, job.queue, job.tags from workhorse.job order by job.id desc limit :max_jobs)
    union all
    select found.*
    from notable
    cross join lateral (
      select job.type, job.queue, job.tags from workhorse.job where job.id = notable.job_id limit 1
    ) as found
    union all
    (select type, queue, tags from workhorse.recurring_job order by name limit :max_jobs / 10)
  ) as job
  group by type, queue, tags
),
node as materialized (
  select types, queues from workhorse.worker order by alive_until desc limit 1000
),
named (kind, name, jobs) as (
  select 'type', type, jobs from sampled
  union all
  select 'queue', queue, jobs from sampled
  union all
  select 'tag', unnest(tags), jobs from sampled
  union all
  select 'type', unnest(types), 0 from node
  union all
  select 'queue', unnest(queues), 0 from node
)
select kind, name
from (
  select kind, name, row_number() over (partition by kind order by sum(jobs) desc, name) as place
  from named
  group by kind, name
) as ranked
where place <= :max_rows
order by kind, place
