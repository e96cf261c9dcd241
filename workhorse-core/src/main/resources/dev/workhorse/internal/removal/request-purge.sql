-- Marks the jobs of a queue that are claimed ahead, so that they are purged unless their handlers begin. Only their
-- node knows whether they have.
-- Locks: the runs; skips locked ones.
-- Index: job_run_running_idx.
update workhorse.job_run
set purge_request = cast(:details as jsonb)
where job_run.ctid = any (array(
  select claimed.ctid
  from workhorse.job_run as claimed
  where claimed.queue = :queue
    and claimed.state = 'running'
    and claimed.ahead
  for no key update skip locked
))
