-- Checks whether a question may time out. Whoever answers holds its advisory lock in shared mode, and reads the clock
-- after taking it. So if the time is over and the lock is free, the next statement sees every answer that was accepted.
-- Returns closed: null if the time is not over, and false if an answer has not committed yet.
-- Locks: that advisory lock, until the transaction ends. Never waits.
-- Index: job_wait_pk.
select
  case
    when until <= workhorse.clock() then pg_try_advisory_xact_lock(hashtextextended(cast(question_id as text), 0))
  end as closed
from workhorse.job_wait
where job_id = :job_id
  and name = :name
