-- Lists a page of the dead letters that match a filter and are not dismissed, latest first. It scans up to :max_scanned
-- rows after the cursor. If the scan reaches that limit, the last scanned row is returned too, so that the caller can
-- continue from there. The column passes says whether a row matches.
-- Locks: none.
-- Indexes: job_outcome_open_idx, job_pk, job_event_pk.
with scanned as materialized (
  select
    job_outcome.job_id, job_outcome.attempt, job_outcome.finished_at, job_outcome.error, job_outcome.error_type,
    row_number() over (order by job_outcome.finished_at desc, job_outcome.job_id desc) as row_no
  from workhorse.job_outcome
  where job_outcome.state = 'failed'
    and not job_outcome.dismissed
    and job_outcome.finished_at >= coalesce(cast(:failed_from as timestamptz), '-infinity')
    and job_outcome.finished_at < coalesce(cast(:failed_until as timestamptz), 'infinity')
    and (job_outcome.finished_at, job_outcome.job_id) < (
      coalesce(cast(:after_at as timestamptz), 'infinity'),
      coalesce(cast(:after_id as uuid), 'ffffffff-ffff-ffff-ffff-ffffffffffff')
    )
  order by job_outcome.finished_at desc, job_outcome.job_id desc
  limit :max_scanned
),
judged as (
  select
    job.id, job.queue, job.type, job.tags, scanned.attempt, scanned.finished_at, job.redrive_of, scanned.row_no,
    scanned.error_type, scanned.error ->> 'message' as error_message,
    (cast(:queue as text) is null or job.queue = :queue)
      and (cast(:type as text) is null or job.type = :type)
      and (cast(:error_type as text) is null or workhorse.error_matches(scanned.error, :error_type)) as passes
  from scanned
  -- If job was empty at its last analyze, a plain join would compare every scanned row with every job.
  cross join lateral (select * from workhorse.job where job.id = scanned.job_id limit 1) as job
)
select
  judged.*,
  workhorse.replaced_by(judged.id) as successor_id,
  array(
    select cast(job_event.details ->> 'as' as uuid)
    from workhorse.job_event
    where job_event.job_id = judged.id
      and job_event.kind = 'redriven'
    order by job_event.id
  ) as redriven_as
from judged
where judged.passes
  or judged.row_no = :max_scanned
order by judged.finished_at desc, judged.id desc
limit :max_rows
