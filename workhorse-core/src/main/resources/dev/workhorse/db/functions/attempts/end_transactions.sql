-- Ends the sessions whose transactions have one of the given marks (see attempt_mark), which releases their locks.
-- Returns one row per session: false if neither the current role nor the user who logged in may end it.
-- Ending a session takes a while, and meanwhile another may commit and go back to its pool, where a new job would find
-- it broken. So it checks each mark again just before its turn.
-- Takes a free mark for a moment, and otherwise locks nothing.
-- A function because it must catch the error for one session and continue with the next.
create function workhorse.end_transactions(marks bigint[]) returns setof boolean
language plpgsql volatile strict
as $$
declare
  holder integer;
  mark bigint;
begin
  for holder, mark in
    select pg_locks.pid, held.mark
    from pg_catalog.pg_locks
    cross join lateral (select cast(pg_locks.classid as bigint) << 32 | cast(pg_locks.objid as bigint)) as held (mark)
    where pg_locks.locktype = 'advisory'
      and pg_locks.objsubid = 1
      and pg_locks.database = (select oid from pg_catalog.pg_database where datname = current_database())
      and pg_locks.mode = 'ShareLock'
      and held.mark = any (marks)
  loop
    if pg_try_advisory_lock(mark) then
      perform pg_advisory_unlock(mark);
      continue;
    end if;
    begin
      perform pg_terminate_backend(holder);
      return next true;
    exception when insufficient_privilege then
      return next workhorse.end_session_as_login(holder);
    end;
  end loop;
end
$$;
