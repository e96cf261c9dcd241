-- Reads the queue of a job, and the name of the node that is running it.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, worker_pk.
select job.queue, worker.name as node
from workhorse.job
left join workhorse.job_run on job_run.job_id = job.id
left join workhorse.worker on worker.id = job_run.worker
where job.id = :id
