-- Checks the dependent jobs that were waiting for the jobs :ids, which have just ended, and returns the verdict for
-- each, such as released (free to start) or failed. The commit is asynchronous; check-waiters.sql explains why that is
-- safe.
-- Locks: the advisory lock for dependency checks; then rows of job_waiter, job and job_run, skipping locked ones.
-- Indexes: job_waiter_watched_idx, job_link_pk.
select checked.*, set_config('synchronous_commit', 'off', true)
from workhorse.check_watchers(cast(:ids as uuid[]), :max_waiters, :max_links) as checked
