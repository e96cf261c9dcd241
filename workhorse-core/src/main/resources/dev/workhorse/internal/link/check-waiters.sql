-- Checks the prerequisites of the dependent jobs that are due for a check, and returns the verdict for each, such as
-- released (free to start) or failed. The commit is asynchronous, which is safe: a check lost in a crash is repeated,
-- and the commit that claims a released job also flushes this one.
-- Locks: the advisory lock for dependency checks, which a frozen node cannot keep because this is a single statement;
-- then rows of job_waiter, job and job_run, skipping locked ones.
-- Indexes: link_notice_noted_idx, job_waiter_watched_idx, job_waiter_check_idx, job_link_pk.
select checked.*, set_config('synchronous_commit', 'off', true)
from workhorse.check_waiters(cast(:since as timestamptz), :max_waiters, :max_links) as checked
