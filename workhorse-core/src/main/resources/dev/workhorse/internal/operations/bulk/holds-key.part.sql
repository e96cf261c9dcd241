-- A condition on a row of job: the job owns a key that has not expired. If the job's data is erased, its row stays and
-- keeps that key, so new requests with the key will be dropped.
num_nulls(job.key_hash) = 0 and coalesce(job.key_expires_at > workhorse.clock(), true)
