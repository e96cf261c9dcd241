-- Processes link_notice, which lists prerequisites that have ended: schedules a check of the dependent jobs that
-- currently wait for ("watch") them. Handles up to max_rows notices and dependents, and ignores notices from before
-- since. A notice is deleted once no dependent watches its job any more.
-- A notice with locked = true reports instead that a dependency check could not finish, because another transaction had
-- locked the job. That notice is processed only once the job is unlocked, so that its dependents are not checked in
-- vain meanwhile.
-- Locks the job_waiter rows, and skips locked ones.
-- Indexes: link_notice_noted_idx, link_notice_pk, job_waiter_watched_idx, job_waiter_pk.
-- This is a stored function because it gives a name to one step of check_waiters. It relies on the lock and the planner
-- settings of that caller.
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
