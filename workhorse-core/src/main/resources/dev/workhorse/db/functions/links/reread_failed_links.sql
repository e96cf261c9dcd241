-- Rechecks the unsuccessful prerequisites of a waiter, which an operator may have retried or redriven, and notes their
-- new states. Returns one that is live again, or null. It also returns a required one whose row is locked, as during
-- its recovery; that has no run to watch yet, so the check is repeated.
-- Locks failed required jobs for share without waiting, and the links that it updates. Indexes:
-- job_link_unsuccessful_idx, job_link_pk, job_pk, job_outcome_pk, job_run_pk.
-- A function because it names one step of check_waiters, whose lock and planner settings it relies on.
create function workhorse.reread_failed_links(of_waiter uuid) returns uuid
language plpgsql
as $$
declare
  link record;
  target record;
begin
  for link in
    select place, job_id, kind, seen.id, seen.state
    from workhorse.job_link
    cross join lateral workhorse.link_target(job_id) as seen
    where waiter_id = of_waiter
      and ended is not null
      and (kind = 'after' or ended <> coalesce(seen.state, 'removed'))
    order by place desc
  loop
    if link.kind = 'after' and link.state = 'failed' then
      perform from workhorse.job where id = link.id for share skip locked;
      if not found then
        return link.id;
      end if;
    end if;
    select id, coalesce(state, 'removed') as state into target from workhorse.link_target(link.job_id);
    if target.state in ('scheduled', 'ready', 'running', 'waiting') then
      return target.id;
    end if;
    -- It has failed since the loop began, so it is not locked, and its retry would miss this waiter. Check again.
    if link.kind = 'after' and target.state = 'failed' and (link.id, link.state) <> (target.id, 'failed') then
      return target.id;
    end if;
    update workhorse.job_link
    set ended = nullif(target.state, 'succeeded')
    where waiter_id = of_waiter and place = link.place and ended <> target.state;
  end loop;
  return null;
end
$$;
