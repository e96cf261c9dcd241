-- A subquery for the ids of the jobs that wait for a given job, or have failed because of it: up to :max_awaited jobs
-- that have it as a prerequisite, and its parent. Returns no rows if another job has taken over the given job's work.
-- Expects troubled (job_id, failed): the given job, and whether it is a dead letter.
-- Indexes: job_link_job_idx, job_wait_pk, job_pk, job_run_pk, job_outcome_pk.
select waiter_id
from (
  select link.waiter_id
  from (select * from workhorse.links_to(troubled.job_id) limit :max_awaited) as link
  where (select after_id = job_id from workhorse.job_run where job_id = link.waiter_id)
    or (
      select error_type = 'prerequisite-failed' and not dismissed and workhorse.successor(job_id) is null
        and troubled.failed and workhorse.link_verdict(link.kind, 'failed') is not null
      from workhorse.job_outcome
      where job_id = link.waiter_id
    )
  union all
  select job.parent_id
  from workhorse.job
  where job.id = troubled.job_id
    and case when job.parent_id is not null then coalesce(
      (
        select run.state = 'waiting' and run.fence = (
          select fence from workhorse.job_wait where job_id = job.parent_id and name = job.child_name
        )
        from workhorse.job_run as run
        where run.job_id = job.parent_id
      ),
      (
        select not dismissed and workhorse.blocks_parent(job.id)
        from workhorse.job_outcome
        where job_id = job.parent_id
      )
    ) end
  offset 0
) as awaiting
where case when awaiting.waiter_id is not null then workhorse.successor(troubled.job_id) is null end
