-- Reads the job that an operator copies. Returns no row if the job was erased or removed.
-- Locks: none.
-- Indexes: job_pk, job_outcome_pk, job_event_pk, job_failure_pk.
select
  job.id, job.queue, job.concurrency_key, job.tags, job.trace_context, job.priority, job.options, job.key_hash,
  outcome.state = 'failed' as failed, outcome.dismissed,
  case when outcome.state = 'failed' then workhorse.stand_in(workhorse.successor(job.id)) end as successor_id,
  case when outcome.state = 'failed' then workhorse.recovery_obstacle(job.id, false) end as obstacle
from workhorse.job
left join lateral (select state, dismissed from workhorse.job_outcome where job_id = job.id limit 1) as outcome on true
where job.id = :id
  and job.options -> 'erased' is null
