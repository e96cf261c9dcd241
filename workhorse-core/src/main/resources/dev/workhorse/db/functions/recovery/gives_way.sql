-- Prevents a deadlock in an ordered queue. A retried or redriven occurrence of a recurring job is blocked until the
-- other occurrences of its schedule have ended. Returns whether later jobs with its concurrency key may overtake the
-- blocked occurrence meanwhile.
-- They may if it waits for an occurrence that has not started under this same key. Otherwise the blocked occurrence
-- could block that other occurrence, or a job that the other one waits for.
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
