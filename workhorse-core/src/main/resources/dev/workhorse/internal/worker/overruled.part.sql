-- Says how a running job ends instead of failing or running again: a cancellation wins, then a newer job that waits
-- behind it. Null if neither applies. A success is never overruled. Expects job_run, and is a column of a select list.
case
  when job_run.cancel_request is not null then 'cancelled'
  when job_run.next_id is not null then 'superseded'
end as overruled
