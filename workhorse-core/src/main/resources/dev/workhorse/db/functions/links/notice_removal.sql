-- TODO
create function workhorse.notice_removal() returns trigger
language plpgsql
set enable_seqscan = off
as $$
begin
  update workhorse.job_waiter set watched_id = null, check_at = workhorse.clock() where job_id = old.id;
  return null;
end
$$;
