-- Reads the name of the node that is running a job, and the stored log lines of the latest attempt that has logged any.
-- Returns no row for an unknown job.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, worker_pk, job_progress_pk.
select
  worker.name as node, array(select jsonb_array_elements_text(job_progress.log -> 'log')) as log,
  cast(job_progress.log ->> 'attempt' as integer) as log_attempt,
  cast(job_progress.log ->> 'droppedLines' as bigint) as dropped_lines
from workhorse.job
left join workhorse.job_run on job_run.job_id = job.id
left join workhorse.worker on worker.id = job_run.worker
left join workhorse.job_progress on job_progress.job_id = job.id
where job.id = :id
