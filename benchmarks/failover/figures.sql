-- Prints the figures of one fault as cells of a table, and then fails unless each order was booked once and no job failed.
-- Reads the nodes' events from its input. The variables fault, recovered and closed are milliseconds since 1970.
create temporary table seen (node text, kind text, at bigint, order_id uuid);
\copy seen from pstdin csv

-- The longest time without an event of a kind, on all nodes together or on one. It may last until the load ends.
create temporary view gap as
with observer (name, node) as (
  values ('all', 'node1'), ('all', 'node2'), ('node1', 'node1'), ('node2', 'node2')
), moment as (
  select name, kind, at from seen join observer using (node) where at between :fault and :closed
  union all
  select name, kind, at from observer, unnest(array['accepted', 'started', 'ticked']) as kind, unnest(array[:fault, :closed]) as at
)
select name, kind, round(max(millis) / 1000.0) as seconds
from (select name, kind, at - lag(at) over (partition by name, kind order by at) as millis from moment) as step
group by name, kind;

create temporary view booked as
select order_id, count(booking.order_id) as times
from (select distinct order_id from seen where kind = 'accepted') as accepted
left join booking using (order_id)
group by order_id;

select concat_ws(' | ',
  round((:recovered - :fault) / 1000.0),
  (select max(seconds) from gap where kind = 'accepted'),
  (select count(*) || coalesce(', until ' || round((max(at) - :fault) / 1000.0), '') from seen where kind = 'failed'),
  (select seconds from gap where kind = 'started' and name = 'all'),
  (select max(seconds) from gap where kind = 'started'),
  (select seconds from gap where kind = 'ticked' and name = 'all'),
  (select case when every(finished_at is not null) then round(extract(epoch from max(finished_at)) - :fault / 1000.0)::text else 'never' end
   from workhorse.job left join workhorse.job_outcome on job_id = id
   where created_at < to_timestamp(:recovered / 1000.0)),
  (select count(*) filter (where times = 1) || ' of ' || count(*) from booked));

do $$
declare
  lost bigint := (select count(*) from booked where times = 0);
  doubled bigint := (select count(*) from booked where times > 1);
  failed bigint := (select count(*) from workhorse.job_outcome where state = 'failed');
begin
  if lost + doubled + failed > 0 then
    raise 'Orders lost: %, booked more than once: %. Failed jobs: %.', lost, doubled, failed;
  end if;
end $$;
