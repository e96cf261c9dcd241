-- A condition on a superseded row of job: it is a run of a recurring job, failed or was postponed, and is one of the
-- last three before a live one. find-failing-chains.sql needs these three to report the recurring job. A run that has
-- used an attempt has failed or lost its node. Jobs of keys are left out: their payloads are stored nowhere else, and a
-- short retention may be meant to remove them.
-- Expects expired.attempt, the attempts that the job has used.
-- Indexes: job_event_pk, job_pk, job_run_pk.
case
  when job.occurrence is not null and (expired.attempt > 0 or (select true from workhorse.last_setback(job.id))) then (
    select true
    from (select id, newer_id from workhorse.job as newer where newer.id = job.newer_id limit 1) as newer
    cross join unnest(array[
      newer.id, newer.newer_id, (select later.newer_id from workhorse.job as later where later.id = newer.newer_id)
    ]) as successor (id)
    where (select true from workhorse.job_run where job_run.job_id = successor.id)
    limit 1
  )
end
