-- Returns how often a job was postponed, since when, and the entry of its history that says so. A job has one such
-- entry, which each postponement replaces. Returns no row if there is none, or an operator has retried the job since.
-- Locks nothing. Index: job_event_pk.
-- A function because requests, results and queries must agree on what counts.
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
