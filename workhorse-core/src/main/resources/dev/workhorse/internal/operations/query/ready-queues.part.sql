-- One step of a recursive query named head (of_queue, row_no): the next of up to 1,000 queues that have a ready job.
-- Index: job_run_ready_idx.
select next.queue, head.row_no + 1
from head
cross join lateral (
  select job_run.queue
  from workhorse.job_run
  where job_run.state = 'ready' and job_run.queue > head.of_queue
  order by job_run.queue
  limit 1
) as next
where head.row_no < 1000
