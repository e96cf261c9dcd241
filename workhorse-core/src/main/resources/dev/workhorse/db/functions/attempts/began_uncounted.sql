-- Returns whether a job's handler has begun an attempt that job_run.attempt does not count: one that was postponed,
-- aborted or released by a stopping node, or that came before an operator's retry.
-- Locks nothing. Index: job_event_pk.
-- This is a stored function because requests rarely reach it, and would otherwise have to plan its query.
create function workhorse.began_uncounted(of_job uuid) returns boolean
language plpgsql stable strict
set enable_seqscan = off
as $$
begin
  return exists (
    select
    from workhorse.job_event
    where job_event.job_id = of_job
      and case job_event.kind
        when 'postponed' then true
        when 'attempt-released' then job_event.details -> 'unbegun' is null
        when 'retried' then job_event.details ->> 'startedAt' is not null
      end
  );
end
$$;
