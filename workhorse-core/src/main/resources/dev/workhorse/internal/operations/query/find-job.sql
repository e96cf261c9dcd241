-- Reads one job, live or finished. max_attempts comes from the first of these that sets it: the request, the handler on
-- the most recently started node, or the default that was stored with the job.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_pk, job_progress_pk, job_event_pk, job_failure_pk; it scans worker, which is
-- small.
select
  job.id, job.queue, job.type, job.payload, job.priority, job.tags, job.created_at,
  case
    when job.options @> '{"given": ["maxAttempts"]}' then cast(job.options ->> 'maxAttempts' as integer)
    else coalesce(
      (
        select case
          when worker.max_attempts -> job.type is not null then greatest(
            cast(worker.max_attempts ->> job.type as integer), cast(job.options ->> 'minAttempts' as integer)
          )
        end
        from workhorse.worker
        where job.type = any (worker.types)
        order by worker.started_at desc
        limit 1
      ),
      cast(job.options ->> 'maxAttempts' as integer)
    )
  end as max_attempts,
  case
    when coalesce(job_run.attempt, job_outcome.attempt) > 1 then workhorse.attempts_before_progress(job.id)
  end as attempts_before_progress,
  coalesce(job_run.state, job_outcome.state) as state,
  coalesce(job_run.attempt, job_outcome.attempt) as attempt,
  coalesce((select times from workhorse.postponement(job.id)), 0) as postponements,
  job_run.run_at,
  coalesce(job_run.started_at, job_outcome.started_at) as started_at,
  job_outcome.finished_at,
  job_outcome.result,
  job.redrive_of, job.parent_id, job_outcome.dismissed,
  case job_outcome.state when 'failed' then workhorse.replaced_by(job.id) else job.newer_id end as newer_id,
  array(
    select cast(job_event.details ->> 'as' as uuid)
    from workhorse.job_event
    where job_event.job_id = job.id
      and job_event.kind = 'redriven'
    order by job_event.id
  ) as redriven_as,
  case when job.key_mode not like 'released-%' then job.key_hash end as key_hash,
  job.key_scope, job.key_preview, job.key_mode, job.key_expires_at,
  cast(job_progress.value as text) as progress,
  cast(job.options #>> '{erased,at}' as timestamptz) as erased_at, job.options #>> '{erased,by}' as erased_by,
  job.options #>> '{erased,reason}' as erased_for,
  cast(job.options ->> 'failureOf' as uuid) as failure_of, job_failure.compensated_at is not null as compensated,
  (select stored.id from workhorse.job as stored where stored.id = job_failure.failure_job_id) as failure_job_id
from workhorse.job
left join workhorse.job_run on job_run.job_id = job.id
left join workhorse.job_outcome on job_outcome.job_id = job.id
left join workhorse.job_progress on job_progress.job_id = job.id
left join workhorse.job_failure on job_failure.job_id = job.id
where job.id = :id
