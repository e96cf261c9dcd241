-- A condition on the table alias job: something happened to the job between :active_from and :active_until. It was
-- accepted, an attempt failed, it was postponed, or it finished. With :ever_failed, :ever_postponed or :finished, that
-- particular thing must have happened in the period. Repeated postponements share one stored row, so a job counts as
-- postponed for the whole time from the first of them to the latest.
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
