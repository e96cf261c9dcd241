-- Finds the sleep, event, signal or question that a job has woken from, unless an attempt has got past it since. A
-- later step shows that, and so does the error of a failed attempt. The job's state cannot, because a postponement or a
-- lost lease makes it forget that it was suspended.
-- Returns no row either if the handler may rightly take other steps than before that wait: after a rollback, an
-- operator's retry or a replaced payload. Under a test's clock, which stands still, only minAttempts shows that the
-- request came after the job had begun. A wait that the new payload has reached again keeps its start, but gets the
-- fence of that claim, which is the claim's time in microseconds.
-- An earlier release left after_rollback null, and stored no failures of steps.
-- Locks: none.
-- Indexes: job_wait_pk, job_pk, checkpoint_pk, job_event_pk.
select latest.name, latest.after_rollback is null as of_earlier_release
from (
  select name, kind, seq, fence, since, ended_at, after_rollback
  from workhorse.job_wait
  where job_id = :job_id
  order by fence desc, ended_at nulls first
  limit 1
) as latest
where latest.kind <> 'child'
  and latest.ended_at is null
  and latest.after_rollback is not true
  and (
    select latest.fence <= job.retry_fence
      or (job.replaced_at > latest.since and extract(epoch from job.replaced_at) * 1000000 >= latest.fence)
      or (job.replaced_at = latest.since and job.options -> 'minAttempts' is not null)
    from workhorse.job
    where job.id = :job_id
  ) is not true
  and (
    select true
    from workhorse.checkpoint
    where job_id = :job_id and coalesce(fence > latest.fence, seq > latest.seq)
    limit 1
  ) is null
  and (
    select true
    from workhorse.job_event
    where job_id = :job_id and at >= latest.since and details ->> 'passedWait' = latest.name
    limit 1
  ) is null
