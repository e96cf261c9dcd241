-- Trigger function that inserts a link_notice when a job that dependents are waiting for ends, so that check_waiters
-- checks those dependents. It fires when a job_run row with watched = true is deleted.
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
