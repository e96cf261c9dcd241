-- Checks the waiters that are due, under an advisory lock, and skips locked rows. It is one statement, so a frozen node
-- cannot keep the lock. The commit need not wait for the disk: a lost check is repeated, and the claim of a released
-- job flushes it. Indexes: link_notice_pk, job_waiter_watched_idx, job_waiter_check_idx, job_link_pk.
select checked.*, set_config('synchronous_commit', 'off', true)
from workhorse.check_waiters(:max_waiters, :max_links) as checked
