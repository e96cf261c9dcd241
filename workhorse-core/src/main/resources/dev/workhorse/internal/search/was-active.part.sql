-- Whether the job in the row named job was accepted, failed, was postponed or finished from :active_from until
-- :active_until. :ever_failed, :ever_postponed and :finished each require that kind. Only the latest postponement is
-- stored, so a job counts as postponed since the first postponement of that series.
(
  (
    not (:ever_failed or :ever_postponed or :finished)
    and job.created_at >= cast(:active_from as timestamptz) and job.created_at < cast(:active_until as timestamptz)
  )
  or (
    select
      (bool_or(kind in ('attempt-failed', 'lease-expired')) or not :ever_failed)
        and (bool_or(kind = 'postponed') or not :ever_postponed) and (bool_or(kind = 'finished') or not :finished)
    from (
      select kind, at, case when kind = 'postponed' then cast(details ->> 'since' as timestamptz) else at end as since
      from workhorse.job_event
      where job_id = job.id and kind in ('attempt-failed', 'lease-expired', 'postponed')
      union all
      select 'finished', finished_at, finished_at from workhorse.job_outcome where job_id = job.id
    ) as moment
    where at >= cast(:active_from as timestamptz) and since < cast(:active_until as timestamptz)
    having count(*) > 0
  )
)
