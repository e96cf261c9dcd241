-- Reads the name of the node that is running a job. Returns no row for an unknown job.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, worker_pk.
select worker.name as node
from workhorse.job
left join workhorse.job_run on job_run.job_id = job.id
left join workhorse.worker on worker.id = job_run.worker
where job.id = :id
