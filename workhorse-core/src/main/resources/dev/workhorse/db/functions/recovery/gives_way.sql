-- Returns whether a held occurrence lets later jobs of its ordered key pass. It does so while it waits for a job of its
-- schedule that has not started under this key, since it might block that job, or a job that that one waits for.
-- Locks nothing. Indexes: recurring_job_pk, removed_recurring_job_pk, job_run_pk, job_run_schedule_idx.
-- A function so that a claim prepares these lookups only if it meets such an occurrence.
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
