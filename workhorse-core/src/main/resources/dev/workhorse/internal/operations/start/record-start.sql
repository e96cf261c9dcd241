-- Marks a job as started by an operator. The member "started" of job.options records who, why, the copied job and a
-- hash of the request's content. The column redrive_request, despite its name, gets the hash of the request's id, so
-- that a repeat of the request finds this job.
-- Locks: the job, which this transaction has just inserted.
-- Index: job_pk.
update workhorse.job
set options = job.options || jsonb_build_object('started', cast(:details as jsonb)),
    redrive_request = :request
where job.id = :id
