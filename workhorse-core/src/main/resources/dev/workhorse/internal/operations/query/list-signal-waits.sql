-- Lists the jobs that wait for a signal, longest wait first. Looks at a bounded number of undecided waits, since those
-- of cancelled jobs stay undecided, and always returns the last of these. Locks nothing.
-- Indexes: job_wait_signal_idx, job_run_pk.
select
  wait.job_id, run.queue, run.type, wait.name as step, workhorse.signal_name(wait.event) as signal, wait.since,
  wait.until, wait.place, run.queue is not null as passes
from (
  select job_id, fence, name, event, since, until, row_number() over (order by since, job_id) as place
  from workhorse.job_wait
  where ended_at is null
    and event ~ '^workhorse[.]signal/'
    and (since, job_id)
      > (coalesce(cast(:after_at as timestamptz), '-infinity'), coalesce(cast(:after_id as uuid), :nil))
  order by since, job_id
  limit :looked
) as wait
left join lateral (
  select queue, type, state, fence from workhorse.job_run where job_run.job_id = wait.job_id limit 1
) as run on run.state = 'waiting' and run.fence = wait.fence
where run.queue is not null or wait.place = :looked
order by wait.since, wait.job_id
limit :most
