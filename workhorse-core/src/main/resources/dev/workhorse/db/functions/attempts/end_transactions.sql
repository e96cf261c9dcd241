-- Ends the sessions whose transactions have one of the given marks (see attempt_mark), which releases their locks.
-- Returns one row per session: false if neither the current role nor the user who logged in may end it.
-- Locks nothing.
-- A function because it must catch the error for one session and continue with the next.
create function workhorse.end_transactions(marks bigint[]) returns setof boolean
language plpgsql volatile strict
as $$
declare
  holder integer;
begin
  for holder in
    select pg_locks.pid
    from pg_catalog.pg_locks
    where pg_locks.locktype = 'advisory'
      and pg_locks.objsubid = 1
      and pg_locks.database = (select oid from pg_catalog.pg_database where datname = current_database())
      and (cast(pg_locks.classid as bigint) << 32 | cast(pg_locks.objid as bigint)) = any (marks)
  loop
    begin
      perform pg_terminate_backend(holder);
      return next true;
    exception when insufficient_privilege then
      return next workhorse.end_session_as_login(holder);
    end;
  end loop;
end
$$;
