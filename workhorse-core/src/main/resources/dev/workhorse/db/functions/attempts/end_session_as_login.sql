-- Ends a session with the privileges of the user who logged in, and returns whether that was allowed. After "set role",
-- the current role may not end even that user's own sessions.
-- Locks nothing.
-- A function because its set clause restores the caller's role.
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
