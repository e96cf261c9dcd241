-- Holds those of the given jobs that are occurrences of a schedule which may not overlap. They were just retried or
-- redriven, and wait until release-occurrences.sql finds the schedule idle.
-- Locks: only runs that this transaction has inserted.
-- Indexes: job_pk, job_run_pk, recurring_job_pk.
\ir ../state/hold.part.sql,
    schedule = job.occurrence ->> 'name'
from workhorse.job
where job.id = any (cast(:ids as uuid[]))
  and job_run.job_id = job.id
  and job.occurrence is not null
  and (
    select recurring_job.overlap from workhorse.recurring_job where recurring_job.name = job.occurrence ->> 'name'
  ) is not true
