-- A condition on a row of job_outcome: the job is a dead letter that matches the filter of a bulk action, and was not
-- dismissed, redriven or replaced by a newer job.
-- Indexes: job_pk, job_outcome_pk, job_event_pk.
case
  when
    \ir ../query/pending-letter.part.sql
    and job_outcome.finished_at >= coalesce(cast(:failed_from as timestamptz), '-infinity')
    and job_outcome.finished_at < coalesce(cast(:failed_until as timestamptz), 'infinity')
    and workhorse.error_may_match(job_outcome.error_type, cast(:error_type as text))
    and (cast(:error_type as text) is null or workhorse.error_matches(job_outcome.error, :error_type))
  then (
    select workhorse.successor(job.id) is null
    from workhorse.job
    where job.id = job_outcome.job_id
      and (cast(:queue as text) is null or job.queue = :queue)
      and (cast(:type as text) is null or job.type = :type)
  )
end is true
