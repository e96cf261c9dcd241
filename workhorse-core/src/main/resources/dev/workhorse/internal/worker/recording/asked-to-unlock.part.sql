-- Whether another transaction holds the advisory lock by which ask-to-unlock.sql asks an attempt to roll back. Takes
-- that lock for a moment if it is free.
-- Expects given (job_id, fence).
case
  when pg_try_advisory_lock_shared(workhorse.attempt_mark(given.job_id, -given.fence))
  then not pg_advisory_unlock_shared(workhorse.attempt_mark(given.job_id, -given.fence))
  else true
end
