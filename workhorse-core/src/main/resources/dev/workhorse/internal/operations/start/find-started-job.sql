-- Finds the job that an operator's request with the same id has started, and whether that request had other content.
-- An erased job has lost the hash of its content, so every request with its id counts as a repeat.
-- Locks: none.
-- Index: job_redrive_request_uq.
select job.id, coalesce(job.options #>> '{started,content}' <> :content, false) as differs
from workhorse.job
where job.redrive_request = :request
