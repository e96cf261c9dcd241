-- Lists the attempts of a job that failed, lost their lease, were given back by their node, or ended because a newer
-- job replaced the job, oldest first. Operators can retry a job any number of times, so the size is limited: only the
-- latest :max_bytes of messages and stack traces are returned in full, and older ones are shortened.
-- Locks: none.
-- Index: job_event_pk.
select
  coalesce(attempt, 0) as attempt, at, kind, type,
  case when complete then message else left(message, 100) end as message,
  not complete and length(message) > 100 as message_cut,
  case when complete or stack is null then stack else '(not shown: the job has too many later errors)' end as stack
from (
  select *, sum(octet_length(concat(message, stack))) over (order by id desc) <= :max_bytes as complete
  from (
    select
      id, attempt, at, kind, details ->> 'type' as type, details ->> 'message' as message, details ->> 'stack' as stack
    from workhorse.job_event
    where job_id = :id
      and kind in ('attempt-failed', 'lease-expired', 'attempt-released', 'superseded')
  ) as error
) as measured
order by id
