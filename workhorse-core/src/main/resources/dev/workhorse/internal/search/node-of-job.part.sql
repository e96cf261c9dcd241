-- An expression for the name of the node that runs the job with the table alias job, or else of the node where that job
-- last failed or lost its lease. It is null after a success, which stores no node. A failure that no handler threw,
-- such as the one recorded when the last attempt has lost its lease, stores no node either, so the history entry before
-- it is used.
case
  when (select state = 'running' from workhorse.job_run where job_id = job.id) then (
    select (select name from workhorse.worker where worker.id = job_run.worker)
    from workhorse.job_run
    where job_id = job.id
  )
  when (select state = 'succeeded' from workhorse.job_outcome where job_id = job.id) then null
  else (
    select
      case kind
        when 'attempt-failed' then node
        else (select name from workhorse.worker where worker.id = cast(details ->> 'worker' as uuid))
      end
    from (
      select kind, details, details ->> 'node' as node
      from workhorse.job_event
      where job_id = job.id and kind in ('attempt-failed', 'lease-expired')
      order by id desc
      offset 0
    ) as failure
    where kind = 'lease-expired' or node is not null
    limit 1
  )
end
