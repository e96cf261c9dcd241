-- Counts due jobs that no living node would take, by queue and type, looking at no more than the given number of them.
-- Locks nothing. Index: job_run_ready_idx; the table of workers is small.
with ready as materialized (
  select looked.queue, looked.type, count(*) as jobs
  from (
    select job_run.queue, job_run.type
    from workhorse.job_run
    where job_run.state = 'ready'
    limit :most
  ) as looked
  group by looked.queue, looked.type
)
select ready.queue, ready.type, ready.jobs
from ready
where not exists (
  select
  from workhorse.worker
  where worker.alive_until > (select workhorse.clock())
    and ready.queue = any (worker.queues)
    and ready.type = any (worker.types)
)
order by ready.queue, ready.type
