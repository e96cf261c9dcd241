-- Terminates the session with the process id holder, using the privileges of the user who logged in. Returns whether
-- that was allowed. This is needed because after "set role", the current role may lack the right to terminate even that
-- user's own sessions.
-- Locks nothing.
-- This is a stored function because a function's set clause changes the role only for the duration of the call.
create function workhorse.end_session_as_login(holder integer) returns boolean
language plpgsql volatile strict
set role = none
as $$
begin
  perform pg_terminate_backend(holder);
  return true;
exception when insufficient_privilege then
  return false;
end
$$;
