-- Returns the job that now does the work of a given job. If the job failed or was replaced, and a redrive (a new job
-- that repeats a dead letter) or a newer job took over, the function follows that chain to its end (see taken_over_by).
-- Otherwise it returns the job itself. Among several redrives it prefers one that succeeded, and otherwise takes the
-- latest.
-- Locks nothing. Indexes: job_outcome_pk, job_pk, job_event_pk.
-- This is a stored function because it is recursive, and dependency checks, callers that await a result, and recovery
-- must agree on the job.
create function workhorse.stand_in(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  takers uuid[];
begin
  loop
    takers := array(
      select taker.id from workhorse.taken_over_by(of_job) as taker group by taker.id order by max(taker.turn) desc
    );
    exit when cardinality(takers) <> 1;
    of_job := takers[1];
  end loop;
  if cardinality(takers) = 0 then
    return of_job;
  end if;
  return (
    select last.id
    from unnest(takers) with ordinality as taker (id, ord)
    cross join lateral (select workhorse.stand_in(taker.id) as id offset 0) as last
    order by (select state = 'succeeded' from workhorse.job_outcome where job_id = last.id) is true desc, taker.ord
    limit 1
  );
end
$$;
