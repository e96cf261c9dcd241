-- The body of the recursive query keyed (queue, row_no): up to :max_queues queues in which a job with a concurrency key
-- waits. It reads one entry of job_run_order_idx for each.
(
  select queue, 1
  from workhorse.job_run
  where octet_length(concurrency_key) > 0 and state <> 'running'
  order by queue
  limit 1
)
union all
select next.queue, keyed.row_no + 1
from keyed
cross join lateral (
  select queue
  from workhorse.job_run
  where octet_length(concurrency_key) > 0 and state <> 'running' and job_run.queue > keyed.queue
  order by queue
  limit 1
) as next
where keyed.row_no < :max_queues
