-- Returns how often a job was postponed without using an attempt (times), since when, and the id and time of the
-- job_event row that records this. A job has one such row, which each new postponement replaces. Returns no row if the
-- job was never postponed, or if an operator has retried it since.
-- Locks nothing. Index: job_event_pk.
-- This is a stored function because requests, results and queries must agree on whether a job counts as postponed.
create function workhorse.postponement(of_job uuid)
returns table (event_id bigint, at timestamptz, times bigint, since timestamptz)
language sql stable
as $$
  select last.id, last.at, cast(last.details ->> 'times' as bigint), cast(last.details ->> 'since' as timestamptz)
  from (
    select job_event.id, job_event.at, job_event.kind, job_event.details
    from workhorse.job_event
    where job_event.job_id = of_job
      and job_event.kind in ('postponed', 'retried')
    order by job_event.id desc
    limit 1
  ) as last
  where last.kind = 'postponed'
$$;
