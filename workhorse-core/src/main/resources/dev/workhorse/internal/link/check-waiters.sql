-- Checks the waiters that are due, and returns what became of each. The commit does not wait for the disk: a lost check
-- is repeated, and the claim of a released job flushes it.
-- Locks: an advisory lock, which a frozen node cannot keep because this is one statement; then waiters, jobs and runs,
-- skipping locked ones.
-- Indexes: link_notice_noted_idx, job_waiter_watched_idx, job_waiter_check_idx, job_link_pk.
select checked.*, set_config('synchronous_commit', 'off', true)
from workhorse.check_waiters(cast(:since as timestamptz), :max_waiters, :max_links) as checked
