-- Prevents a deadlock in an ordered queue. An occurrence is one scheduled run of a recurring job. If an operator
-- retries or redrives it, it is blocked until the other occurrences of its schedule have ended. Returns whether later
-- jobs with its concurrency key may overtake the blocked occurrence meanwhile.
-- The result is true unless every occurrence that it waits for has already started, in the same queue and with the same
-- concurrency key. Without overtaking, the blocked occurrence could hold up an occurrence that it waits for, or a job
-- that this other occurrence waits for.
-- Locks nothing. Indexes: recurring_job_pk, removed_recurring_job_pk, job_run_pk, job_run_schedule_idx.
-- This is a stored function so that a claim prepares these lookups only if it meets a blocked occurrence.
create function workhorse.gives_way(of_schedule text, of_queue text, of_key text) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
begin
  return (
    select true
    from (
      \ir ../../../internal/recurring/runs-of-schedule.part.sql
    ) as run
    where (
      (run.queue, run.concurrency_key) = (of_queue, of_key) and (run.holds_key or run.worker is not null)
    ) is not true
    limit 1
  ) is not null;
end
$$;
