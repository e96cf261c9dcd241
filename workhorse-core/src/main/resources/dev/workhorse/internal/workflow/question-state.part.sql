-- An expression for the state of the question in the row job_wait. Only an 'open' one accepts an answer. The state of
-- the job's run does not matter, because a job that is held or was woken early still needs its answer.
-- A discarded answer has another name, so it leaves its question open.
case
  when (select true from workhorse.event where event.name = job_wait.event limit 1) then 'answered'
  when job_wait.ended_at is not null or job_wait.until <= workhorse.clock() then 'timed-out'
  when (select cancel_request is null from workhorse.job_run where job_id = job_wait.job_id) is not true
  then 'job-ended'
  when (
    select true
    from workhorse.job_wait as later
    where later.job_id = job_wait.job_id and later.fence > job_wait.fence
    limit 1
  ) then 'withdrawn'
  else 'open'
end
