-- Finds the signal that a job is waiting for.
-- Locks: none.
-- Indexes: job_run_pk, job_wait_pk, job_pk.
select
  job_run.job_id, job_run.queue, job_run.type, job_wait.name as step, workhorse.signal_name(job_wait.event) as signal,
  job_wait.since, job_wait.until, job_wait.answer_schema, job.tags,
  \ir payload-excerpt.part.sql
from workhorse.job_run
join workhorse.job on job.id = job_run.job_id
join workhorse.job_wait
  on job_wait.job_id = job_run.job_id
  and job_wait.fence = job_run.fence
where job_run.job_id = :job_id
  and job_run.state = 'waiting'
  and job_wait.ended_at is null
  and workhorse.signal_name(job_wait.event) is not null
