-- Trigger function that cleans up after a dependent job or group callback is deleted. It schedules a check of the job's
-- row in job_waiter, the table of jobs that wait for other jobs, and check_waiters then deletes that row and its
-- job_link rows.
-- Locks the job_waiter row, and waits for it. Index: job_waiter_pk.
-- This is a stored function because as a trigger it covers every statement that removes a job, including those of old
-- nodes.
create function workhorse.notice_removal() returns trigger
language plpgsql
set enable_seqscan = off
as $$
begin
  update workhorse.job_waiter set watched_id = null, check_at = workhorse.clock() where job_id = old.id;
  return null;
end
$$;
