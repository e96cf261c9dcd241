-- Counts the live jobs that were in two node crashes, by queue and type, and returns up to five ids for each.
-- No node may be left to count the second crash, so this judges a running job as recover-leases.sql will: a crash
-- counts if the node is dead and the handler had started, and a stored step resets the count.
-- Of the other jobs that have used an attempt, it reads up to :max_scanned. A recovered job keeps its due time, so
-- it is early among the due ones.
-- Locks: none.
-- Indexes: job_run_running_idx, job_run_setback_idx, worker_pk, checkpoint_pk.
select queue, type, count(*) as jobs, (array_agg(job_id order by job_id))[1:5] as job_ids
from (
  select job_id, queue, type
  from workhorse.job_run as run
  where state = 'running'
    and (
      crashes > 1
      or crashes = 1 and not ahead and lease_until < (select workhorse.clock())
        and (select true from workhorse.worker where id = run.worker and alive_until > workhorse.clock()) is null
    )
    and (
      select true
      from workhorse.checkpoint
      where job_id = run.job_id and stored_at >= run.started_at and failure_of is null
      limit 1
    ) is null
  union all
  select job_id, queue, type
  from (
    \ir ../query/retrying-runs.part.sql
  ) as retrying
  where crashes > 1 and state <> 'running'
) as crashed
group by queue, type
order by jobs desc, queue, type
limit 1000
