-- Forgets the waits of dead letters that timed out or met a failed child, so that they start again with their full
-- timeout. A wait whose failure the handler caught stays: later steps depend on that result. The caller has locked the
-- jobs. Indexes: job_outcome_pk, job_wait_pk.
delete from workhorse.job_wait
using workhorse.job_outcome
where job_outcome.job_id = any (cast(:ids as uuid[]))
  and job_wait.job_id = job_outcome.job_id
  and job_wait.kind <> 'sleep'
  and job_wait.event_id is null
  and (
    job_wait.child_id in (select unnest(cast(:ids as uuid[])))
    or (
      job_wait.until <= (select workhorse.clock())
      and not workhorse.wait_was_caught(job_wait.job_id, job_outcome.error, job_wait.name, job_wait.until)
    )
  )
