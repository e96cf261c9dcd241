-- Whether the row job was accepted, failed, was postponed or finished from :active_from until :active_until.
-- :ever_failed and :ever_postponed each require that kind. Only the latest postponement is stored, so it counts from
-- the first one of its series.
(
  (
    not (:ever_failed or :ever_postponed)
    and (
      (job.created_at >= cast(:active_from as timestamptz) and job.created_at < cast(:active_until as timestamptz))
      or (
        select finished_at >= cast(:active_from as timestamptz) and finished_at < cast(:active_until as timestamptz)
        from workhorse.job_outcome
        where job_id = job.id
      )
    )
  )
  or (
    select (bool_or(kind <> 'postponed') or not :ever_failed) and (bool_or(kind = 'postponed') or not :ever_postponed)
    from workhorse.job_event
    where job_event.job_id = job.id
      and job_event.kind in ('attempt-failed', 'lease-expired', 'postponed')
      and job_event.at >= cast(:active_from as timestamptz)
      and case
        when job_event.kind = 'postponed' then cast(job_event.details ->> 'since' as timestamptz)
        else job_event.at
      end < cast(:active_until as timestamptz)
    having count(*) > 0
  )
)
