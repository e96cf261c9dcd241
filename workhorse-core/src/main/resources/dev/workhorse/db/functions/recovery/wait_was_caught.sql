-- Returns whether the handler of a failed job had caught the exception from one of its waits and had continued. A wait
-- throws if it times out, or if the child job that it awaits has failed. The parameter step names the wait. The job's
-- stored error normally lists the caught waits in its JSON field caughtWaits. That list is missing if the last attempt
-- failed before it reached such a wait, or ran on a node of schema version 1. The wait then counts as caught if a step
-- was stored after failed_at, unless the wait's exception is the job's error or one of its causes.
-- Locks nothing. Indexes: checkpoint_pk, job_wait_pk.
-- This is a stored function because a retry uses this rule both to choose children and to restart waits.
create function workhorse.wait_was_caught(of_job uuid, error jsonb, step text, failed_at timestamptz) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
begin
  return coalesce(
    error -> 'caughtWaits' @> pg_catalog.to_jsonb(step),
    not exists (
      select
      from pg_catalog.regexp_matches(
        concat('Caused by: ', error ->> 'type', ': ', error ->> 'message', pg_catalog.chr(10), error ->> 'stack'),
        '^Caused by: dev[.]workhorse[.]handler[.](?:ChildFailed|WaitTimeout)Exception: (.*)$', 'gn'
      ) as cause (message)
      where pg_catalog.strpos(cause.message[1], '''' || step || '''') > 0
    )
      and (
        exists (select from workhorse.checkpoint where job_id = of_job and stored_at > failed_at)
        or exists (select from workhorse.job_wait where job_id = of_job and kind <> 'child' and since > failed_at)
      )
  );
end
$$;
