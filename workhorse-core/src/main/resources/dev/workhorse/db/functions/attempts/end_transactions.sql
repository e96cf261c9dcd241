-- Terminates the sessions in which the given job attempts still have an open transaction, which releases their locks.
-- marks has the ids of the advisory locks that tag those transactions (see attempt_mark). Returns one row per session:
-- false if neither the current role nor the user who logged in may terminate it.
-- Terminating a session takes a while. Meanwhile a later session in the list may commit and return to its pool, and
-- terminating it then would break the next job that uses it. So the function checks again, just before each
-- termination, that the advisory lock is still held.
-- Locks: that check takes the advisory lock for a moment if it is free.
-- This is a stored function because it must catch the error for one session and continue with the next.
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
