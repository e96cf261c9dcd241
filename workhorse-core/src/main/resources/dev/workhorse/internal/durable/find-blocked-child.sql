-- Detects a deadlock between a job and its children in an ordered queue. Finds one of the given children that cannot
-- start, because the job :job_id or one of its ancestors occupies the child's concurrency key until it ends. holder_id
-- is the occupying job. waits is true if every job from that one down to :job_id waits for its child. Waiting for the
-- found child would then never end.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_wait_pk.
with recursive ancestor (job_id, waits) as (
  select cast(:job_id as uuid), true
  union all
  select
    job.parent_id,
    ancestor.waits and (
      select job_wait.ended_at is null
      from workhorse.job_wait
      where job_wait.job_id = job.parent_id and job_wait.name = job.child_name
    ) is true
  from ancestor
  cross join lateral (select * from workhorse.job where job.id = ancestor.job_id limit 1) as job
  where job.parent_id is not null
),
holder as materialized (
  select run.job_id, run.queue, run.concurrency_key, ancestor.waits
  from ancestor
  cross join lateral (select * from workhorse.job_run where job_run.job_id = ancestor.job_id limit 1) as run
  where run.holds_key
)
select child.child_name, holder.job_id as holder_id, holder.queue, holder.waits
from holder
cross join unnest(cast(:child_ids as uuid[])) as given (id)
cross join lateral (
  select job.child_name
  from workhorse.job
  where job.id = given.id and job.queue = holder.queue and job.concurrency_key = holder.concurrency_key
  limit 1
) as child
order by holder.waits desc
limit 1
