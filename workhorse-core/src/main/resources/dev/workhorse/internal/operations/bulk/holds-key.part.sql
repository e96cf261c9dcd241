-- Whether job holds a key that will drop requests once the job is erased.
num_nulls(job.key_hash) = 0 and coalesce(job.key_expires_at > workhorse.clock(), true)
