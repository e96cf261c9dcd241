-- A subquery for why a job is held, which means postponed until its handler matches its stored steps again. Returns no
-- row for any other job. The entry of a postponement stays in the history, so the job counts as held only until it
-- shows that it has gone on: it waits, or a later attempt has ended in another way.
-- Expects run (job_id, suspended), a row of job_run.
-- Index: job_event_pk.
select
  last.details #>> '{held,reason}' as reason, last.details #>> '{held,step}' as step,
  last.details #>> '{held,wait}' as wait, cast(last.details ->> 'since' as timestamptz) as since
from (
  select kind, details
  from workhorse.job_event
  where job_event.job_id = run.job_id and not run.suspended
    and kind in ('postponed', 'attempt-failed', 'attempt-released', 'lease-expired', 'retried')
  order by id desc
  limit 1
) as last
where last.kind = 'postponed' and last.details -> 'held' is not null
