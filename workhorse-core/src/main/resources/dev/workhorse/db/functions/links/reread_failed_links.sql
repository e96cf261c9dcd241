-- Looks again at failed prerequisites, which an operator may have retried or redriven. Returns one that is live. If a
-- required one is being recovered, it returns that: it has no run to watch yet, so the check is repeated.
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
    update workhorse.job_link
    set ended = nullif(target.state, 'succeeded')
    where waiter_id = of_waiter and place = link.place and ended <> target.state;
  end loop;
  return null;
end
$$;
