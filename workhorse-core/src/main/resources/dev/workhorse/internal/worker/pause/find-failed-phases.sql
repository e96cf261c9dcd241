-- Returns the phases of the jobs that opened the breaker of a queue or failed as its probes, except the probe :job_id.
-- It counts their waits as StepRecord does.
-- Locks: none.
-- Indexes: queue_control_pk, job_pk, job_wait_pk, checkpoint_pk.
select
  job.type,
  (select count(*) from workhorse.job_wait where job_id = failed.id and kind <> 'child')
    + coalesce((select 1 from workhorse.checkpoint where job_id = failed.id and child_id is not null limit 1), 0)
    as waits
from unnest((select probed from workhorse.queue_control where queue = :queue)) as failed (id)
cross join lateral (select job.type from workhorse.job where job.id = failed.id limit 1) as job
where failed.id <> :job_id
