-- Ends a dependent job that never ran, as failed or cancelled, because of its prerequisites or its deadline. A
-- cancelled dependent gives up its key (such as an idempotency key), like any job that is cancelled before it starts.
-- Locks: the caller has locked the job and its job_run row. Indexes: job_pk, job_run_pk.
-- This is a stored function because the function decide_waiter needs it in three places.
create function workhorse.end_waiter(of_waiter uuid, ending text, cause jsonb, moment timestamptz) returns void
language plpgsql
as $$
begin
  with ending as (
    select
      job.id as job_id, ending as state, moment as at, 0 as attempt, cause as error,
      case ending
        when 'cancelled' then workhorse.cancelled_until(job.type, moment)
        else workhorse.failed_until(job.type, moment)
      end as keep_until
    from workhorse.job
    where job.id = of_waiter
  ),
  \ir ../../../internal/state/end.part.sql
  update workhorse.job
  -- A bulk retry or redrive works in the order of due_at, so this makes it reach the prerequisites first.
  set due_at = greatest(workhorse.first_due_at(job), moment),
      key_hash = case when ending = 'failed' then key_hash end
  where id = of_waiter;
end
$$;
