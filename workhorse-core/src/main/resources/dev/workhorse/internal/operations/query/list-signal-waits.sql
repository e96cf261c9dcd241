-- Lists a page of the jobs that wait for a signal or an answer, longest wait first. The job_wait rows of cancelled jobs
-- stay in the index, so they are scanned but do not match. It scans up to :max_scanned rows after the cursor. If the
-- scan reaches that limit, the last scanned row is returned too, so that the caller can continue from there. The column
-- passes says whether a row matches.
-- Locks: none.
-- Indexes: job_wait_signal_idx, job_run_pk, job_pk, event_name_idx, job_wait_pk.
select
  job_wait.row_no, job_run.queue is not null as passes,
  \ir signal-wait-columns.part.sql
from (
  select
    job_id, fence, name, event, since, until, ended_at, answer_schema, question_id, question,
    row_number() over (order by since, job_id) as row_no
  from workhorse.job_wait
  where ended_at is null
    and event ~ '^workhorse[.]signal/'
    and (since, job_id)
      > (coalesce(cast(:after_at as timestamptz), '-infinity'), coalesce(cast(:after_id as uuid), :nil))
  order by since, job_id
  limit :max_scanned
) as job_wait
left join lateral (
  select queue, type
  from workhorse.job_run
  where job_run.job_id = job_wait.job_id
    and
      \ir awaits-signal.part.sql
  limit 1
) as job_run on true
left join lateral (
  select tags, payload from workhorse.job where job.id = job_wait.job_id and job_run.queue is not null limit 1
) as job on true
where job_run.queue is not null or job_wait.row_no = :max_scanned
order by job_wait.since, job_wait.job_id
limit :max_rows
