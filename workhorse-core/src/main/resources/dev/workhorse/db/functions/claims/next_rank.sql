-- TODO
create function workhorse.next_rank(of_queue text, after_rank integer) returns table (rank integer)
language sql stable
as $$
select cast(ready.rank as integer)
from workhorse.ready_by_key as ready
where ready.queue = of_queue and ready.rank > after_rank
order by ready.rank
limit 1
$$;
