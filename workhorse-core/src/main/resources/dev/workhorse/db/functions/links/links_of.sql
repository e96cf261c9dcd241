-- Returns the links of a waiter with their states. A job that is gone keeps the state that its last check saw.
create function workhorse.links_of(of_waiter uuid)
returns table (place integer, job_id uuid, kind text, own boolean, state text)
language sql stable
as $$
  select job_link.place, target.id, job_link.kind, job_link.own, coalesce(
    target.state,
    job_link.ended,
    case
      when job_link.place <= (select checked from workhorse.job_waiter where job_id = of_waiter) then 'succeeded'
      else 'removed'
    end
  )
  from workhorse.job_link
  cross join lateral workhorse.link_target(job_link.job_id) as target
  where job_link.waiter_id = of_waiter
$$;
