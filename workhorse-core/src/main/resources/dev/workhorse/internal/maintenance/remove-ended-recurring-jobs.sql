-- Deletes up to :max_rows recurring jobs that the application created at run time and whose end date (runs_until) has
-- passed. Such a recurring job is kept for the retention of succeeded jobs after its end date,
-- and until the retention of its last job is over. Paused recurring jobs are never deleted here.
-- Locks: the recurring jobs; skips locked ones.
-- Indexes: recurring_job_pk, job_run_pk, job_outcome_pk; it scans recurring_job to find them.
delete from workhorse.recurring_job
where recurring_job.name in (
  select ended.name
  from workhorse.recurring_job as ended
  cross join (select workhorse.clock() as at offset 0) as moment
  cross join workhorse.retentions(true) as retention
  where ended.next_at is null
    and ended.paused is null
    and ended.declared_by is null
    and ended.runs_until < moment.at - retention.succeeded
    and (select true from workhorse.job_run where job_run.job_id = ended.last_job_id) is null
    and (
      select
        \ir retention-is-over.part.sql
      from workhorse.job_outcome as outcome
      where outcome.job_id = ended.last_job_id
    ) is not false
  limit :max_rows
  for update of ended skip locked
)
