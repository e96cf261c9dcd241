-- Returns a row if there are more dead letters than the :max_scanned that counts and groups cover.
-- Locks: none.
-- Index: job_outcome_open_idx.
select job_outcome.job_id
from workhorse.job_outcome
where job_outcome.state = 'failed'
  and not job_outcome.dismissed
  and job_outcome.finished_at >= coalesce(cast(:failed_from as timestamptz), '-infinity')
  and job_outcome.finished_at < coalesce(cast(:failed_until as timestamptz), 'infinity')
  and workhorse.error_may_match(job_outcome.error_type, cast(:error_type as text))
order by job_outcome.finished_at desc, job_outcome.job_id desc
offset :max_scanned
limit 1
