-- Makes the job_waiter row of a deleted dependent or callback due, so that check_waiters removes it and its links.
-- Locks that row, and waits for it. Index: job_waiter_pk.
-- A function because as a trigger it covers every statement that removes a job, including those of old nodes.
create function workhorse.notice_removal() returns trigger
language plpgsql
set enable_seqscan = off
as $$
begin
  update workhorse.job_waiter set watched_id = null, check_at = workhorse.clock() where job_id = old.id;
  return null;
end
$$;
