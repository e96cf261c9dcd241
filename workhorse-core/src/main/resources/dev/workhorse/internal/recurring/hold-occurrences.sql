-- Makes the occurrences among jobs that were just recovered wait for their schedule, unless it may overlap; see
-- RecoveredOccurrences. Touches rows that this transaction has inserted. Indexes: job_pk, job_run_pk, recurring_job_pk.
update workhorse.job_run
set schedule = job.occurrence ->> 'name',
    state = 'waiting',
    after_id = job_run.job_id,
    concurrency_key = null
from workhorse.job
where job.id = any (cast(:ids as uuid[]))
  and job_run.job_id = job.id
  and job.occurrence is not null
  and (
    select recurring_job.overlap from workhorse.recurring_job where recurring_job.name = job.occurrence ->> 'name'
  ) is not true
