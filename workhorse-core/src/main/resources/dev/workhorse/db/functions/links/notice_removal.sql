-- Trigger function that cleans up after the deletion of a job that was enqueued to wait for other jobs. It marks the
-- job's row in job_waiter, the table of such jobs, as due for a check. The function check_waiters then deletes that row
-- and the job's dependencies in job_link.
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
