-- A condition on a row of job: the job's idempotency key stays reserved until the job ends (mode while-unfinished), and
-- the job has not ended, so it still owns the key.
-- The end of the job frees such a key without any write. Its key_expires_at is always the epoch, so a statement without
-- this condition treats the key as expired instead of keeping it forever.
-- Index: job_run_pk.
(job.key_mode = 'while-unfinished' and (select true from workhorse.job_run where job_id = job.id limit 1) is not null)
