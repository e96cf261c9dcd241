-- Finds the signal that a job is waiting for, or its open question.
-- Locks: none.
-- Indexes: job_run_pk, job_wait_pk, job_pk, event_name_idx.
select
  \ir signal-wait-columns.part.sql
from workhorse.job_run
join workhorse.job on job.id = job_run.job_id
join workhorse.job_wait on job_wait.job_id = job_run.job_id
where job_run.job_id = :job_id
  and job_wait.ended_at is null
  and workhorse.signal_name(job_wait.event) is not null
  and
    \ir awaits-signal.part.sql
