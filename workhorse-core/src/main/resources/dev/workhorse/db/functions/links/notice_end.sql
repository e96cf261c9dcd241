-- Trigger function that reports the end of a job that other jobs (its dependents) are waiting for. It inserts a row
-- into the table link_notice, which makes the function check_waiters check those dependents. It fires when a job_run
-- row is deleted whose flag watched says that a dependent waits for it.
-- Locks no existing row.
-- This is a stored function because as a trigger it covers every statement that ends a job, including those of old
-- nodes.
create function workhorse.notice_end() returns trigger
language plpgsql
as $$
begin
  insert into workhorse.link_notice (job_id) values (old.job_id);
  return null;
end
$$;
