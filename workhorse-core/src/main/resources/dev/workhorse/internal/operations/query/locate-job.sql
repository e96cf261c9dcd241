-- Finds the queue of a job and the node that runs it. Locks nothing. Indexes: job_pk, job_run_pk, worker_pk.
select job.queue, worker.name as node
from workhorse.job
left join workhorse.job_run on job_run.job_id = job.id
left join workhorse.worker on worker.id = job_run.worker
where job.id = :id
