-- The signs of issues that the job store's own tables show, as a select list.
workhorse.clock() as at,
(
  select finished_at
  from workhorse.job_outcome
  where
    \ir ../query/pending-letter.part.sql
  order by finished_at desc
  limit 1
) as last_failed_at,
(
  select true
  from workhorse.job_run
  where
    \ir ../query/may-retry.part.sql
  order by run_at desc
  limit 1
) as retrying,
(select true from workhorse.job_run where state = 'ready' order by queue limit 1) as ready,
(select true from workhorse.queue_control limit 1) as pauses,
(select true from workhorse.lingering_handler limit 1) as lingering,
(select true from workhorse.recurring_job limit 1) as recurring,
-- Each child has a checkpoint.
coalesce(
  (select true from workhorse.job_waiter limit 1), (select true from workhorse.checkpoint limit 1)
) as workflows
