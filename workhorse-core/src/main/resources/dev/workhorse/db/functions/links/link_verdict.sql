-- Returns the state in which a dependent job must end because of one prerequisite: 'failed', 'cancelled', or null if
-- this prerequisite lets the job run. ended says how the prerequisite ended, and is null for success. Only a dependency
-- of the kind 'after' requires that the prerequisite succeeds. With several prerequisites, take the max() of the
-- results, so that 'failed' wins over 'cancelled'.
-- Locks nothing.
-- This is a stored function because decide_waiter and the preview of an action must agree.
create function workhorse.link_verdict(kind text, ended text) returns text
language sql immutable
as $$
  select case
    when kind <> 'after' or ended is null then null
    when ended = 'cancelled' then 'cancelled'
    else 'failed'
  end
$$;
