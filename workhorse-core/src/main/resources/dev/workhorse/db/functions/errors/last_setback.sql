-- Returns the reason ("setback") why an unfinished job has to run again. That is the job's last failed attempt. If no
-- attempt has failed, it is the job's postponement (a delay that used no attempt), and the column attempt is 0.
-- postponements and postponed_since are set only if the job has not failed since its last postponement.
-- Only the history since an operator last retried the job counts. Returns no row if that has no failure and no
-- postponement.
-- Locks nothing. Index: job_event_pk.
-- This is a stored function because groups, counts and searches must agree on the jobs that are retrying, and on their
-- errors.
create function workhorse.last_setback(of_job uuid)
returns table (
  event_id bigint, at timestamptz, attempt integer, error jsonb, postponements bigint, postponed_since timestamptz
)
language sql stable
as $$
  select
    coalesce(failure.id, last.id), coalesce(failure.at, last.at),
    case when last.kind = 'postponed' then coalesce(failure.attempt, 0) else last.attempt end,
    case
      when failure.id is not null then failure.details
      -- Postponements stored under schema version 3 have no exception class.
      when last.kind = 'postponed' then '{"type": "postponed"}' || last.details
      else last.details
    end,
    case when last.kind = 'postponed' then cast(last.details ->> 'times' as bigint) end,
    case when last.kind = 'postponed' then cast(last.details ->> 'since' as timestamptz) end
  from (
    select job_event.id, job_event.kind, job_event.at, job_event.attempt, job_event.details
    from workhorse.job_event
    where job_event.job_id = of_job and job_event.kind in ('attempt-failed', 'postponed', 'retried')
    order by job_event.id desc
    limit 1
  ) as last
  left join lateral (
    select job_event.id, job_event.kind, job_event.at, job_event.attempt, job_event.details
    from workhorse.job_event
    where last.kind = 'postponed' and job_event.job_id = of_job and job_event.kind in ('attempt-failed', 'retried')
    order by job_event.id desc
    limit 1
  ) as failure on failure.kind = 'attempt-failed'
  where last.kind <> 'retried'
$$;
