-- Makes the waiters of ended jobs due for a check, for up to max_rows notices and waiters. A notice stays until no
-- waiter watches its job. The notice for a locked job applies once it is free, so its waiters cost nothing meanwhile.
-- Leaves out notices from before since. Locks the waiters, and skips locked ones.
-- Indexes: link_notice_noted_idx, link_notice_pk, job_waiter_watched_idx, job_waiter_pk.
-- A function because it names one step of check_waiters, whose lock and planner settings it relies on.
create function workhorse.take_link_notices(since timestamptz, moment timestamptz, max_rows integer) returns void
language plpgsql
as $$
declare
  notice record;
  woken integer;
begin
  for notice in
    select id, job_id from workhorse.link_notice
    where noted_at >= since and case when locked then not workhorse.is_locked(job_id) else true end
    order by noted_at, id limit max_rows
  loop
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
