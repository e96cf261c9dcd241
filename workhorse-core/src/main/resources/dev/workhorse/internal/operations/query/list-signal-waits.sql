-- Lists a page of the jobs that wait for a signal, longest wait first. The job_wait rows of cancelled jobs stay in the
-- index, so they are scanned but do not match. It scans up to :max_scanned rows after the cursor. If the scan reaches
-- that limit, the last scanned row is returned too, so that the caller can continue from there. The column passes says
-- whether a row matches.
-- Locks: none.
-- Indexes: job_wait_signal_idx, job_run_pk, job_pk.
select
  wait.job_id, run.queue, run.type, wait.name as step, workhorse.signal_name(wait.event) as signal, wait.since,
  wait.until, wait.row_no, run.queue is not null as passes, wait.answer_schema, job.tags,
  \ir payload-excerpt.part.sql
from (
  select job_id, fence, name, event, since, until, answer_schema, row_number() over (order by since, job_id) as row_no
  from workhorse.job_wait
  where ended_at is null
    and event ~ '^workhorse[.]signal/'
    and (since, job_id)
      > (coalesce(cast(:after_at as timestamptz), '-infinity'), coalesce(cast(:after_id as uuid), :nil))
  order by since, job_id
  limit :max_scanned
) as wait
left join lateral (
  select queue, type, state, fence from workhorse.job_run where job_run.job_id = wait.job_id limit 1
) as run on run.state = 'waiting' and run.fence = wait.fence
left join lateral (
  select tags, payload from workhorse.job where job.id = wait.job_id and run.queue is not null limit 1
) as job on true
where run.queue is not null or wait.row_no = :max_scanned
order by wait.since, wait.job_id
limit :max_rows
