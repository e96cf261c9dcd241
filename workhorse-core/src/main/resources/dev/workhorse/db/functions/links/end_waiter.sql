-- Ends a waiter that never ran. As with any unstarted job, cancelling frees its key.
create function workhorse.end_waiter(of_waiter uuid, ending text, cause jsonb, moment timestamptz) returns void
language plpgsql
as $$
declare
  job_type text;
begin
  delete from workhorse.job_run where job_id = of_waiter returning type into job_type;
  update workhorse.job
  -- Bulk recovery goes by due_at, so it reaches the prerequisites first.
  set due_at = greatest(workhorse.first_due_at(job), moment),
      key_hash = case when ending = 'failed' then key_hash end
  where id = of_waiter;
  insert into workhorse.job_outcome (job_id, state, attempt, error, finished_at, keep_until)
  values (
    of_waiter, ending, 0, cause, moment,
    case when ending = 'cancelled' then workhorse.cancelled_until(job_type, moment) end
  );
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  values (
    of_waiter, moment, case when ending = 'failed' then 'attempt-failed' else 'cancelled' end,
    case when ending = 'failed' then 0 end, cause
  );
end
$$;
