-- A select-list column with the state in which a running job must end instead of failing or running again. It is
-- 'cancelled' if a cancellation was requested, else 'superseded' (replaced) if a newer job of the same key waits for
-- this one, and otherwise null. Callers ignore it for an attempt that succeeded. Expects job_run.
case
  when job_run.cancel_request is not null then 'cancelled'
  when job_run.next_id is not null then 'superseded'
end as overruled
