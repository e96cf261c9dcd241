-- Returns the state that a waiter ends in because of one link, given how its job ended: null for success. Returns null
-- if the link lets the waiter run. Among several links, the greatest verdict applies, so "failed" beats "cancelled".
-- Locks nothing.
-- A function because decide_waiter and the preview of an action must agree.
create function workhorse.link_verdict(kind text, ended text) returns text
language sql immutable
as $$
  select case
    when kind <> 'after' or ended is null then null
    when ended = 'cancelled' then 'cancelled'
    else 'failed'
  end
$$;
