-- Finds the JSON Schema of the signal that a job is waiting for, so that a new signal can be validated before it is
-- sent. Returns no row if no schema applies: the job is not waiting for this signal, its wait has no schema, an earlier
-- signal will end the wait, or the signal's key already exists, which makes it a duplicate.
-- Locks: none.
-- Indexes: job_run_pk, job_wait_pk, event_name_idx, event_key_hash_uq.
select job_wait.answer_schema
from workhorse.job_run
join workhorse.job_wait
  on job_wait.job_id = job_run.job_id
  and job_wait.fence = job_run.fence
where job_run.job_id = :job_id
  and job_run.state = 'waiting'
  and job_wait.ended_at is null
  and job_wait.event = :event
  and job_wait.answer_schema is not null
  and workhorse.first_event(job_wait.job_id, job_wait.event, job_wait.filter, job_wait.emitted_from) is null
  and (select true from workhorse.event where event.key_hash = :key_hash) is null
