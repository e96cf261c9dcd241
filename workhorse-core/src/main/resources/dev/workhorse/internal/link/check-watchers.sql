-- Checks the waiters that watch jobs which have just ended, and returns what became of each. As in check-waiters.sql,
-- the commit does not wait for the disk.
-- Locks: an advisory lock; then waiters, jobs and runs, skipping locked ones.
-- Indexes: job_waiter_watched_idx, job_link_pk.
select checked.*, set_config('synchronous_commit', 'off', true)
from workhorse.check_watchers(cast(:ids as uuid[]), :max_waiters, :max_links) as checked
