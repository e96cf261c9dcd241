-- Cleans up after a dependent job that was deleted. Deletes up to max_links of its job_link rows, and returns how many.
-- If no links remain, it also deletes the job_waiter row. Otherwise that row stays due for a check, so that the next
-- call of check_waiters deletes further links.
-- The caller has locked the job_waiter row. Locks the links. Indexes: job_link_pk, job_waiter_pk.
-- This is a stored function because it gives a name to one step of check_waiters. It relies on the lock and the planner
-- settings of that caller.
create function workhorse.remove_waiter(of_waiter uuid, moment timestamptz, max_links integer) returns integer
language plpgsql
as $$
declare
  removed integer;
begin
  delete from workhorse.job_link
  where waiter_id = of_waiter
    and place < (select min(place) from workhorse.job_link where waiter_id = of_waiter) + max_links;
  get diagnostics removed = row_count;
  if removed < max_links then
    delete from workhorse.job_waiter where job_id = of_waiter;
  else
    update workhorse.job_waiter set check_at = moment where job_id = of_waiter;
  end if;
  return removed;
end
$$;
