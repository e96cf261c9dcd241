-- A subquery for why a job is held, which means postponed until its handler matches its stored steps again. Returns no
-- row for any other job. The entry of a postponement stays in the history, so the job counts as held only until it
-- shows that it has gone on: it waits, or a later attempt has ended in another way.
-- Expects run (job_id, suspended), a row of job_run.
-- While no job has such an entry, one lookup for the whole statement saves that for each job.
-- Indexes: job_event_held_idx, job_event_pk.
select
  last.details #>> '{held,reason}' as reason, last.details #>> '{held,step}' as step,
  last.details #>> '{held,wait}' as wait, cast(last.details ->> 'since' as timestamptz) as since
from (
  select kind, details
  from workhorse.job_event
  where job_event.job_id = run.job_id and not run.suspended
    and (
      select true
      from workhorse.job_event as any_held
      where any_held.kind = 'postponed' and any_held.details -> 'held' is not null
      order by any_held.at desc
      limit 1
    )
    and kind in ('postponed', 'attempt-failed', 'attempt-released', 'lease-expired', 'retried')
  order by id desc
  limit 1
) as last
where last.kind = 'postponed' and last.details -> 'held' is not null
