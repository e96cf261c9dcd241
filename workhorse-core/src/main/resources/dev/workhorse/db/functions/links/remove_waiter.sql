-- Deletes up to max_links links of a waiter whose job was removed, and returns how many. It deletes the waiter once no
-- links remain, and otherwise leaves it due.
-- The caller has locked the waiter. Locks the links. Indexes: job_link_pk, job_waiter_pk.
-- A function because it names one step of check_waiters, whose lock and planner settings it relies on.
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
