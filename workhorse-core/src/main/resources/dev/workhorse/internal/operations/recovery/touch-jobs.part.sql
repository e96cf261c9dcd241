-- Updates the rows of the jobs that a retry, redrive or dismissal affects, without changing any value. A concurrent
-- REPEATABLE READ transaction that cannot see the action then gets a serialization failure when it locks these jobs,
-- instead of acting on outdated data.
-- Expects handled (id), whose jobs the transaction has locked.
touched as (
  update workhorse.job
  set retry_fence = job.retry_fence
  where job.id = any (array(select handled.id from handled))
)
