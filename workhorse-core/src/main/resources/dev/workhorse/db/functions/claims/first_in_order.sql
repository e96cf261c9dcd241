-- Returns the next job of a key in an ordered queue, among those that are not running: the job that has already had an
-- attempt, or else the earliest. It returns that job in any state, so no other job overtakes one that is due but not
-- yet promoted.
-- Locks nothing. Indexes: job_run_order_idx, job_run_pk.
-- A function because claims and the explanation of a waiting job must use the same order.
create function workhorse.first_in_order(of_queue text, of_key text)
returns table (row_id tid, state text, type text)
language sql stable
as $$
select job_run.ctid, cast(job_run.state as text), job_run.type
from workhorse.job_run
where job_run.queue = of_queue
  and job_run.concurrency_key = of_key
  and octet_length(job_run.concurrency_key) > 0
  and job_run.state <> 'running'
  -- a job must not block the one that it waits for, if that one has yet to get its turn
  and (
    job_run.after_id is null
    or case when job_run.after_id = job_run.job_id then workhorse.gives_way(job_run.schedule, of_queue, of_key) else (
      select before.queue = of_queue and before.concurrency_key is not null
        and not before.holds_key and before.worker is null
      from workhorse.job_run as before
      where before.job_id = job_run.after_id
    ) end is not true
  )
order by
  not job_run.holds_key, greatest(job_run.run_at, job_run.placed_at), coalesce(job_run.place_id, job_run.job_id)
limit 1
$$;
