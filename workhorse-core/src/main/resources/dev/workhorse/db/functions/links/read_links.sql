-- Reads the links after a cursor. Returns the last live job among them, and the place up to which all have ended.
-- Only unsuccessful jobs cause a write.
create function workhorse.read_links(
  of_waiter uuid, after_place integer, max_links integer, out links integer, out checked integer, out live_id uuid
)
language plpgsql
as $$
begin
  with seen as materialized (
    select link.place, link.ended, target.id, coalesce(target.state, 'removed') as state,
      target.state in ('scheduled', 'ready', 'running', 'waiting') as live
    from workhorse.job_link as link
    cross join lateral workhorse.link_target(link.job_id) as target
    where link.waiter_id = of_waiter and link.place between after_place + 1 and after_place + max_links
  ),
  noted as (
    update workhorse.job_link
    set ended = coalesce((select target.state from workhorse.link_target(job_link.job_id) as target), 'removed')
    where waiter_id = of_waiter
      and place = any (array(select place from seen where state in ('failed', 'cancelled', 'removed') and ended is null))
  )
  select
    count(*), coalesce(min(place) filter (where live) - 1, max(place), after_place),
    (array_agg(id order by place desc) filter (where live))[1]
  into links, checked, live_id
  from seen;
end
$$;
