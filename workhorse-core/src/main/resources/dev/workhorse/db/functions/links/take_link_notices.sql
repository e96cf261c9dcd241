-- The steps of check_waiters, at the end of this file. They rely on its lock and settings, and never wait for a row.
-- Makes the waiters of ended jobs due for a check. A notice stays until no waiter watches its job.
create function workhorse.take_link_notices(moment timestamptz, max_rows integer) returns void
language plpgsql
as $$
declare
  notice record;
  woken integer;
begin
  for notice in select id, job_id from workhorse.link_notice order by id limit max_rows loop
    update workhorse.job_waiter
    set watched_id = null, check_at = moment
    where job_id = any (array(
      select job_id from workhorse.job_waiter where watched_id = notice.job_id
      order by job_id limit max_rows for update skip locked
    ));
    get diagnostics woken = row_count;
    delete from workhorse.link_notice
    where id = notice.id and not exists (select from workhorse.job_waiter where watched_id = notice.job_id);
    max_rows := max_rows - woken;
    exit when max_rows = 0;
  end loop;
end
$$;
