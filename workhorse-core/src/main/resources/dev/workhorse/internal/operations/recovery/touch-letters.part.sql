-- Writes the rows of dead letters that were redriven or dismissed, without changing them. A transaction under
-- REPEATABLE READ that cannot see the action then fails to lock these jobs, instead of recovering them again.
-- Expects handled (id), whose jobs the transaction has locked.
touched as (
  update workhorse.job
  set retry_fence = job.retry_fence
  where job.id = any (array(select handled.id from handled))
)
