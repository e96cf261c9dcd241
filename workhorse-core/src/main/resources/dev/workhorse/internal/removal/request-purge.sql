-- Marks the jobs of a queue that are claimed ahead, so that they are purged unless their handlers begin: only their
-- node knows whether they have. Skips runs that others hold. Index: job_run_running_idx.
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
