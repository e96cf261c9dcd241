-- Adds a link_notice when the run of a watched job is deleted, so that check_waiters looks at the jobs that wait for
-- it.
-- Locks no existing row.
-- A function because as a trigger it covers every statement that ends a job, including those of old nodes.
create function workhorse.notice_end() returns trigger
language plpgsql
as $$
begin
  insert into workhorse.link_notice (job_id) values (old.job_id);
  return null;
end
$$;
