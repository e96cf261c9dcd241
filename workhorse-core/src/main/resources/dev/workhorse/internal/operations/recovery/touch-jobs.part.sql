-- Writes the rows of jobs that a recovery concerns, without changing them. A transaction under REPEATABLE READ that
-- cannot see the recovery then fails to lock these jobs, instead of acting on what it sees.
-- Expects handled (id), whose jobs the transaction has locked.
touched as (
  update workhorse.job
  set retry_fence = job.retry_fence
  where job.id = any (array(select handled.id from handled))
)
