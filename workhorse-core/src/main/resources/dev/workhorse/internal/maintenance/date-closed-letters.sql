-- Sets closed_at of up to :max_rows dead letters that were dismissed, erased or taken over by another job, so that the
-- clean-up finds them by index. The time is that of the last such step in the history, or of the other job's creation.
-- Where neither tells, it is now.
-- Locks: their job_outcome rows; skips locked ones.
-- Indexes: job_outcome_closed_idx, job_event_pk, job_pk.
update workhorse.job_outcome
set closed_at = coalesce(
  greatest(
    (
      select max(job_event.at)
      from workhorse.job_event
      where job_event.job_id = job_outcome.job_id
        and job_event.kind in ('dismissed', 'redriven', 'superseded')
        and job_event.at >= job_outcome.finished_at
    ),
    (
      select greatest(job.created_at, job_outcome.finished_at)
      from workhorse.job
      where job_outcome.taken_over and job.id = (select workhorse.successor(job_outcome.job_id))
    )
  ),
  workhorse.clock()
)
where job_outcome.ctid = any (array(
  select ctid
  from workhorse.job_outcome
  where state = 'failed' and keep_until is null and (dismissed or taken_over) and closed_at is null
  order by closed_at, job_id
  limit :max_rows
  for no key update skip locked
))
