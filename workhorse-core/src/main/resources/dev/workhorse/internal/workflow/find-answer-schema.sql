-- Finds the stored type of the wait that a new signal would end. Returns no row if that is not known: the job is not
-- waiting for the signal, an earlier signal will end the wait, or the key is held, so that the signal is not new.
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
